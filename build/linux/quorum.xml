<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/vnd.quorum+zip">
    <comment>Quorum meeting</comment>
    <sub-class-of type="application/zip"/>
    <icon name="quorum"/>
    <glob pattern="*.quorum"/>
  </mime-type>
</mime-info>
