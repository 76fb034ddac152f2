// The Typst program that draws a document. It reads JSON files (typst-data.ts) and evaluates none of them: a string in Typst
// is text, never markup. It is kept as a string so that Node and the bundler load it the same way.

import { TABLE_POINTS } from '../layout/fit-table.ts';
import { MARGIN } from '../layout/pages.ts';
import { CONTENTS } from './contents.ts';

export const TEMPLATE: string = `
#let doc = json("data.json")
#let (ink, dim, faint, soft) = ("#16181b", "#54595f", "#d4d4cf", "#f4f4f1").map(rgb)
// The share of the usual space between blocks, below 1 where that saves the last page (last-page.ts).
#let space = doc.spacing
#let hairline = 0.6pt + faint

#set document(title: doc.title, author: doc.authors, description: doc.description, date: datetime(..doc.date))
#set text(font: doc.font, fallback: false, size: 10pt, fill: ink, lang: doc.mainLanguage, dir: ltr, top-edge: 0.78em, bottom-edge: -0.22em, overhang: false)
#set par(leading: 0.44em - 0.27em * (1 - space), spacing: 0.8em * space)
#set strong(delta: 200)
#set underline(stroke: 0.5pt + luma(150), offset: 0.16em, evade: false)
// Typst lays out each entry of a list three times, at every level, and each cell of a table twice. It reuses the first result
// only for a block of the same size. So entries and cells are such blocks, and a marker takes no width from them.
#let reusable(tall, body) = block(width: 100%, breakable: tall, body)
#let marker(it) = block(width: 0pt, breakable: false, it)
#set list(indent: 0.3em, body-indent: 1.16em, spacing: 0.5em - 0.3em * (1 - space), marker: ("•", "–").map(marker))
#set enum(body-indent: 0.5em, spacing: 0.5em - 0.3em * (1 - space), numbering: number => marker(str(number) + "."))
#show heading: set text(weight: 600, size: 10pt)
#show heading.where(level: 1): set text(size: 21pt, tracking: -0.015em)
#show heading.where(level: 1): set par(leading: 0.2em)
#show heading.where(level: 2): set text(size: 12.2pt)
#show heading.where(level: 3): set text(size: 10.5pt)

#let marks = (
  open: (), in-progress: (((2.2, 4), (5.8, 4)),), done: (((1.8, 4.2), (3.4, 5.8), (6.3, 2.3)),),
  deferred: (((1.8, 4), (6, 4)), ((4.3, 2.3), (6, 4), (4.3, 5.7))),
  cancelled: (((2.2, 2.2), (5.8, 5.8)), ((5.8, 2.2), (2.2, 5.8))),
)
#let tick(status) = box(width: 8pt, height: 8pt, baseline: 0.5pt, radius: 1.3pt, stroke: 0.8pt + ink, {
  for path in marks.at(status) {
    let (first, ..rest) = path.map(point => point.map(n => n * 1pt))
    place(top + left, curve(stroke: (thickness: 0.8pt, paint: ink, cap: "round"), curve.move(first), ..rest.map(curve.line)))
  }
})

// Typst's first pass knows no anchors, and would leave a link's words out. The pages would then change, at the cost of a third pass.
#let link-to(anchor, body) = context if query(label(anchor)) == () { body } else { link(label(anchor), body) }

// A link's raised number. Its footnote is invisible, and keeps room for what draw-link-notes sets there (link-notes.ts).
// As an artifact it would leave its tag directly in a list or table, which PDF/UA forbids.
#let link-mark((number, needsRoom)) = {
  [#metadata(number)<link-mark>]
  super(typographic: false, size: 0.68em, text(dim, str(number)))
  if needsRoom { footnote(metadata(number)) }
}

#let inline(spans) = [] + for span in spans {
  if type(span) == str { span } else if "tick" in span { tick(span.tick); h(1.5pt) } else if "note" in span { link-mark(span.note) } else {
    // The pieces of a very long word, with a chance to break between them.
    let it = if type(span.text) == array { span.text.join(box()) } else { span.text }
    if "font" in span { it = text(font: span.font, it) }
    if "lang" in span { it = text(lang: span.lang, it) }
    if "code" in span { it = text(0.92em, it) }
    if "bold" in span { it = strong(it) }
    if "italic" in span { it = emph(it) }
    if "strike" in span { it = strike(it) }
    if "underline" in span { it = underline(stroke: 0.6pt + ink, it) }
    if "subscript" in span { it = sub(typographic: false, size: 0.72em, it) }
    if "superscript" in span { it = super(typographic: false, size: 0.72em, it) }
    if "highlight" in span { it = highlight(fill: rgb("#fff0a0"), top-edge: 0.9em, bottom-edge: -0.26em, it) }
    if "dim" in span { it = text(dim, it) }
    if "href" in span { it = link(span.href, underline(it)) }
    if "withPage" in span { it += context for target in query(label(span.to)) {
      let there = target.location().page()
      if there != here().page() { ", " + doc.onPage + "\u00a0" + str(there) }
    } }
    if "to" in span { it = link-to(span.to, it) }
    it
  }
}

#let (note-gap, note-line) = (2.2pt, 10pt)
#let link-note(number) = {
  set text(7.8pt, dim, dir: ltr)
  set par(leading: note-gap)
  grid(columns: (1.9em, 1fr), inset: (top: note-gap), str(number), inline(doc.linkNotes.at(number - 1)))
}
#show footnote: none
#set footnote.entry(separator: none, clearance: 8pt, gap: 0pt)
#show footnote.entry: it => layout(size => {
  let height = calc.min(measure(link-note(it.note.body.value), width: size.width).height, 300pt)
  block(height: height, breakable: false)[#metadata(height)<link-room>]
})
#let on-page(name) = query(name).filter(it => it.location().page() == here().page()).map(it => it.value)

// Sets the notes of this page's marks above the footer. Where their room slipped to another page, they push the footer down a
// little, and only then get smaller.
#let draw-link-notes(width) = {
  let numbers = on-page(<link-mark>).dedup().sorted()
  if numbers == () { return }
  let notes = block(width: width, stack(..numbers.map(link-note)))
  let height = measure(notes).height
  notes = block(height: height, notes)
  let room = on-page(<link-room>).sum(default: 0pt) + (doc.spareLines + 1) * note-line
  let push = calc.max(0pt, calc.min(height + 2pt - room, 2 * note-line))
  let share = calc.min(1, (room + push) / height)
  block(height: push, below: 0pt, place(bottom + left, dy: -3pt, if share < 1 { scale(share * 100%, origin: bottom + left, notes) } else { notes }))
}

#let anchored(node, it) = if "anchor" in node [#it#label(node.anchor)] else { it }

// Makes a paragraph's last line deeper by "reserve", and takes that space back below it. Typst has no other way to keep a
// table's row, or the end of a list, with what follows.
#let draw-lines(node, body) = if "reserve" not in node { par(body) } else {
  let depth = node.reserve * 1pt
  par(body + box(height: depth, baseline: depth))
  v(0.22em - depth)
}

// An item begins here, or with an empty name, the one above ends.
#let item-boundary(name) = [#metadata(name)<item-boundary>]

#let paragraphs = (
  body: (it, sticky) => if sticky { block(sticky: true, width: 100%, it) } else { it },
  subtitle: (it, sticky) => block(sticky: sticky, below: 1.3em * space, text(dim, it)),
  small: (it, sticky) => text(0.9em, dim, block(sticky: sticky, width: 100%, it)),
  label: (it, sticky) => block(sticky: sticky, below: 0.55em, text(0.95em, dim, weight: 600, it)),
  section: (it, sticky) => block(sticky: sticky, above: 1.3em * space, item-boundary(()) + it),
  "break": (it, sticky) => block(sticky: sticky, width: 100%, above: 1.3em * space, inset: (y: 0.5em * space), stroke: (y: hairline), breakable: false, item-boundary(()) + text(0.93em, dim, it)),
)

#let bars = (
  preparation: 1.5pt + faint, quote: 1.5pt + faint, strong: 2pt + ink,
  dotted: (thickness: 1.5pt, paint: dim, dash: "dotted"),
)
#let draw-box(node, body) = {
  let side = if "rtl" in node { "right" } else { "left" }
  let frame = block.with(width: 100%, breakable: node.tall, sticky: "sticky" in node, below: 8pt * space)
  if node.style == "task" {
    set par(hanging-indent: 12.3pt)
    set list(indent: 12.3pt)
    anchored(node, frame(body))
  } else {
    set text(0.89em, rgb("#3d4248")) if node.style == "preparation"
    set text(dim) if node.style == "quote"
    anchored(node, frame(stroke: ((side): bars.at(node.style)), inset: ((side): 9pt, y: 1.5pt), outset: ((side): -1pt), body))
  }
}

#let draw-heading(node) = {
  let title = anchored(node, heading(level: node.level, inline(node.spans)))
  let aside = align(if "rtl" in node { right } else { left }, text(9pt, dir: ltr, par(inline(node.aside))))
  let day = node.at("day", default: ()) != ()
  let above = if day { 28pt } else { (14pt, 20pt, 14pt).at(node.level - 1, default: 11pt) }
  let ruled = if day { (stroke: (top: 1.5pt + ink), inset: (top: 8pt)) } else { (:) }
  show heading: set text(size: 14pt) if day
  show heading: set text(size: 9.2pt, fill: dim) if "isSubheading" in node
  block(sticky: "sticky" in node, breakable: node.tall, width: 100%, above: above * space, below: 7pt * space, ..ruled, {
    if "day" in node [#metadata(node.day)<day-boundary>]
    if "isSubheading" not in node { item-boundary(node.at("runningItem", default: ())) }
    if node.aside == () { title }
    else if node.beside { grid(columns: (1fr, auto), column-gutter: 1em, align: bottom, title, aside) }
    else { stack(spacing: 4pt, title, aside) }
  })
}

// Sets the notes of a row across the table. They stay in its first cell, below the tallest of its cells.
#let with-notes(node, bodies, notes) = context {
  let height = calc.max(..bodies.zip(node.inner).map(((body, width)) => measure(body, width: width * 1pt).height))
  block(sticky: true, breakable: false, width: 100%, height: height, bodies.first())
  pad(right: -(node.inner.slice(1).sum() + node.gaps.slice(0, -1).sum()) * 1pt, notes)
}

#let draw-table(node, draw) = {
  let boxed = node.style == "grid"
  let count = node.widths.len()
  let rows = node.rows.enumerate().map(((y, row)) => {
    let bodies = row.cells.map(draw)
    if "notes" in row { bodies.at(0) = with-notes(node, bodies, draw(row.notes)) }
    let head = node.header and y == 0
    bodies.enumerate().map(((x, body)) => table.cell(
      colspan: if bodies.len() == 1 { count } else { 1 },
      breakable: true,
      fill: if row.shaded or (boxed and head) { soft },
      if head { reusable(row.tall, text(weight: 600, body)) } else if x == 0 { anchored(row, reusable(row.tall, body)) } else { reusable(row.tall, body) },
    ))
  })
  if node.header and rows.len() > 1 { rows.at(0) = table.header(repeat: node.repeat, ..rows.first()) }
  set text(${TABLE_POINTS}pt * node.scale)
  set par(spacing: 0.6em)
  block(breakable: node.tall, sticky: "sticky" in node, table(
    columns: node.widths.map(width => width * 1%),
    align: if boxed { node.numeric.map(numeric => if numeric { end } else { start }) } else { start },
    inset: if boxed { 0.5em } else { (x, y) => (left: 0pt, right: node.gaps.at(x) * 1pt, bottom: 0.55em * space, top: if node.style == "form" { 2.4em } else { 0.55em * space }) },
    stroke: if boxed { hairline } else { (x, y) => (bottom: if node.header and y == 0 { 0.9pt + ink } else { hairline }) },
    ..rows.flatten(),
  ))
}

#let draw-contents((entries, half)) = {
  set text(${TABLE_POINTS}pt)
  let column(part) = for entry in part {
    let (weight, above, indent) = if entry.level == 1 { (600, 0.95em, 0em) } else { (400, 0.5em, 1em) }
    let number = ${CONTENTS.pageNumber}em
    block(width: 100%, above: above, below: 0em, inset: (left: indent, right: number), breakable: false, sticky: entry.sticky, {
      par(hanging-indent: entry.hang * 1em, link-to(entry.anchor, text(weight: weight, inline(entry.spans))))
      place(top + right, dx: number, par(text(dim, context for target in query(label(entry.anchor)) { str(target.location().page()) })))
    })
  }
  let gutter = ${CONTENTS.gutter}em
  if half == none { columns(2, gutter: gutter, column(entries)) }
  else { block(breakable: false, grid(columns: (1fr, 1fr), column-gutter: gutter, column(entries.slice(0, half)), column(entries.slice(half)))) }
}

// All lines but the first hang, so each line of the source steps back.
#let draw-code(node) = block(width: 100%, fill: soft, inset: 0.8em, sticky: "sticky" in node, {
  let hang = node.hang * 1em
  set par(hanging-indent: hang)
  draw-lines(node, node.lines.map(inline).join(linebreak() + h(-hang)))
})

#let draw(nodes) = [] + for node in nodes {
  if type(node) == str { par(node); continue }
  set text(dir: if "rtl" in node { rtl } else { ltr }) if "rtl" in node or "ltr" in node
  let kind = node.type
  if kind == "paragraph" { paragraphs.at(node.style)(draw-lines(node, inline(node.spans)), "sticky" in node) }
  else if kind == "list" {
    let items = node.items.map(item => reusable(item.tall, draw(item.blocks)))
    block(width: 100%, above: 0.5em, sticky: "sticky" in node, if node.start == none { list(tight: false, ..items) } else {
      enum(tight: false, start: node.start, indent: 0.38em + 0.62em * str(node.start + items.len() - 1).len(), ..items)
    })
  }
  else if kind == "box" { draw-box(node, draw(node.blocks)) }
  else if kind == "heading" { draw-heading(node) }
  else if kind == "table" { draw-table(node, draw) }
  else if kind == "contents" { draw-contents(node) }
  else if kind == "image" { block(sticky: "sticky" in node, width: 100%, image(node.path, alt: node.alt, width: node.width * 1pt)) }
  else if kind == "code" { draw-code(node) }
  else if kind == "rule" { block(sticky: "sticky" in node, line(length: 100%, stroke: hairline)) }
  else { panic("Unknown block", kind) }
}

// The days or items on this page: the one that goes on from the page before, and those that begin.
#let names-on-page(kind) = {
  let (boundary, names) = (selector(kind), ())
  let continued = query(boundary.before(here())).last(default: none)
  for mark in query(boundary.after(here())) {
    let (page, y) = mark.location().position()
    if page > here().page() { break }
    if y < ${MARGIN}pt + 15pt { continued = none }
    names.push(mark.value)
  }
  if continued != none { names.insert(0, continued.value) }
  names.filter(name => name != ())
}

// Names a page's first item and all its days. The title page has no head.
#let running-head = context if here().page() > 1 {
  let item = inline(names-on-page(<item-boundary>).first(default: ()))
  let days = names-on-page(<day-boundary>).map(inline).join("\u00a0·\u00a0")
  grid(columns: (auto, 1fr), column-gutter: 2em, align: (left + bottom, right + bottom), item, days)
}

// Typst lays a paragraph out again whenever a style around it changes, and the footer is such a style. So the footer reads
// its words, which include the time, only when it is drawn.
#set page(width: doc.width * 1pt, height: doc.height * 1pt, footer-descent: 14pt + doc.spareLines * note-line,
  margin: (rest: ${MARGIN}pt, bottom: doc.spareLines * note-line + if json("footer.json").lines.last() == () { 60pt } else { 78pt }),
  header: text(8.2pt, dim, lang: doc.language, running-head),
  footer: layout(size => draw-link-notes(size.width)) + block(above: 0pt, width: 100%, stroke: (top: hairline), inset: (top: 6pt), text(8.2pt, dim, lang: doc.language, context {
    let footer = json("footer.json")
    inline(footer.lines.first())
    h(1fr)
    (footer.page, str(here().page()), footer.pageOf, str(counter(page).final().first() + footer.pagesAfter)).join("\u00a0")
    if footer.lines.last() != () { linebreak(); inline(footer.lines.last()) }
  })),
)

#for (index, run) in doc.runs.enumerate() {
  page(flipped: run.landscape, {
    set text(lang: doc.language)
    if index == 0 {
      if doc.embedded != none { pdf.attach(doc.embedded.name, mime-type: doc.embedded.type, description: doc.title, relationship: "source") }
      draw(doc.logo)
      text(9pt, dim, par(inline(doc.masthead.first()) + h(1fr) + box(inline(doc.masthead.last()))))
    }
    draw(run.blocks)
  })
}
`;
