// Finds passcodes by their labels. In doubt a way to join gives one: only a "Pin" that is part of a name is let through.

import { PASSCODE_LABEL } from '../../domain/plan/dial-in.ts';

/** The words that call services put before a passcode. */
const WORDS = [
  'pass(?:code|word|wort|ord)|kenn(?:code|wort)|code secret|mot de passe|contraseña|código de acesso|código de acceso',
  "access code|host[ -]?key|zugangscode|code d['’]accès|clave de(?:l)? (?:organizador|anfitrión|acceso)",
  "senha|palavra-passe|codice d(?:i |['’])accesso|wachtwoord(?:code)?|toegangscode|lösen(?:ord|kod)|adgangskode|passkode",
  'salasana|tunnuskoodi|hasło|kod dostępu|heslo|přístupový kód|jelszó|parolă|cod de acces|parola|şifre|geçiş kodu',
  'пароль|код доступ[ау]|секретный код|κωδικός πρόσβασης|kode sandi|kata sandi|mật (?:mã|khẩu)|סיסמה|(?:رمز|كلمة) المرور',
].join('|');
const UNSPACED = 'パスコード|パスワード|密码|密碼|암호|비밀번호|รหัสผ่าน';
const MEETING =
  'meeting|webinar|zoom|teams|webex|r[eé]uni(?:[oó]n|ão)|riunione|vergadering|spotkania|会议|會議|ミーティング|미팅';
const LABEL = String.raw`(?:(?:${MEETING})[ -]?(?:${WORDS}|${UNSPACED})|(?<!\p{L})(?:${WORDS})|${UNSPACED})(?:(?: \p{L}{2,5}){0,2} (?:${MEETING}))?\s?[:：][^\S\n]{0,3}`;
/** An address, a date, a length or a way to sign in says something about a password. */
const NO_CODE = String.raw`https?:|(?:\d\d?[./]\d\d?[./](?:20)?\d\d|20\d\d-\d\d-\d\d|2FA)\b|\d\d?-(?:char|digit|day|month|stellig)`;
/** A passcode may hold any punctuation, but does not end in that of its sentence. */
export const TOKEN: string = String.raw`(?!${NO_CODE})[!-~À-ɏ]{3,63}[\wÀ-ɏ!?@#$%&*+=^~-]`;

/** A label with a passcode that has a digit. */
export const LABELLED_PASSCODE: RegExp = new RegExp(String.raw`${LABEL}(?=\S{0,19}\d)${TOKEN}`, 'giu');
/** The same in a sentence. */
export const TOLD_PASSCODE: RegExp = new RegExp(
  String.raw`(?<= (?:is|was|lautet|ist|est|es) )(?<=(?<!\p{L})(?:${WORDS}) \w+ )(?=\S{0,19}\d)${TOKEN}`,
  'giu',
);
/** A word without digits counts only where it and its label are the whole of a line's last sentence. */
export const PASSCODE_LINE: RegExp = new RegExp(
  String.raw`(?:^[ •*-]{0,4}|(?<=[.!;] ))${LABEL}${TOKEN}(?=\.? *$| \()`,
  'gimu',
);
/** Webex repeats the passcode in digits, for telephones. */
export const PASSCODE_IN_DIGITS: RegExp = new RegExp(
  String.raw`\b\d{5,}(?<=${LABEL}\S{1,20} \([^\d\n]{0,40}\d+)`,
  'giu',
);

const PASSCODE = new RegExp(`\\b(?:${PASSCODE_LABEL})\\b|${LABEL}`, 'iu');

const STREET = 'road|rd|street|st|drive|dr|lane|ln|avenue|ave|boulevard|blvd|court|ct|way|close|place|square';
const NAMES_WITH_PIN: readonly RegExp[] = [
  // 12 Pin Oak Drive
  new RegExp(`\\bpin(?: (?!(?:for|the|is|to|at) )\\p{L}+){0,2} (?:${STREET})\\b(?!\\s*[:=])`, 'giu'),
  // Rue du Pin 12
  /\b(?:rue|chemin|place|avenue|route|allée|impasse|boulevard|square|quai) du (?:\p{L}+ )?pin\b(?!\s*[:=])/giu,
  // Pin Mill, Ten Pin Bowling; not where a code follows
  /\bPin (?!Code|Num|Nr|No\b|Is\b)\p{Lu}\p{Ll}+\b(?![^,;]*(?:[:=#]|\d{3}))/gu,
];

export function mentionsPasscode(text: string): boolean {
  return PASSCODE.test(NAMES_WITH_PIN.reduce((rest, name) => rest.replace(name, ' '), text));
}

const STATES = [
  '(?:un)?changed|reset|renewed|rotated|updated|expired|forgotten|lost|sent|shared|removed|required|pending|done|none|unknown|weak|strong|t\\.?b\\.?[acd]',
  '(?:ge|unver)ändert|zurückgesetzt|erneuert|abgelaufen|vergessen|verschickt|erledigt|offen|keine?s',
  '(?:in)?changé|modifié|réinitialisé|renouvelé|expiré|oublié|envoyé|perdu|requis|aucun',
  '(?:cambiad|renovad|actualizad|caducad|olvidad|enviad|restablecid)[ao]|pendiente|ningun[ao]',
].join('|');
const REMARK = new RegExp(`[:：]\\s*(?:${STATES})$`, 'i');

/** Whether a passcode line only tells what became of one, as in "Password: changed". */
export function isRemark(line: string): boolean {
  return REMARK.test(line);
}
