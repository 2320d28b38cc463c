<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-quorate">
    <comment>Cluster design</comment>
    <sub-class-of type="application/x-yaml"/>
    <icon name="quorate"/>
    <glob pattern="*.quorate"/>
    <glob pattern="*.quorate.yaml"/>
    <!-- as heavy as the pattern of YAML files in general, so that the content decides -->
    <glob pattern="*.yaml"/>
    <magic priority="80">
      <match type="string" offset="0:512" value="quorate: 1"/>
      <match type="string" offset="0:512" value="quorate: 2"/>
      <match type="string" offset="0:512" value="quorate: 3"/>
      <match type="string" offset="0:512" value="quorate: 4"/>
    </magic>
  </mime-type>
</mime-info>
