<cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="c">
  <nvpair id="c1" name="stonith-enabled" value="false"/>
</cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/></nodes>
<resources>
  <template id="t" class="ocf" provider="pacemaker" type="Dummy">
    <instance_attributes id="ta">
      <nvpair id="ta1" name="tied" value="template"/><nvpair id="ta2" name="unset" value="template"/>
    </instance_attributes>
    <instance_attributes id="tb" score="10"><nvpair id="tb1" name="scored" value="template"/></instance_attributes>
    <meta_attributes id="tm"><nvpair id="tm1" name="remote-node" value="guest"/></meta_attributes>
    <operations><op id="o1" name="monitor" interval="10s"/><op id="o2" name="monitor" interval="60s"/></operations>
  </template>
  <template id="referring" class="ocf" provider="pacemaker" type="Dummy"><operations id-ref="shared"/></template>
  <primitive id="owner" class="ocf" provider="pacemaker" type="Dummy">
    <operations id="shared"><op id="o3" name="monitor" interval="33s"/></operations>
  </primitive>
  <primitive id="plain" template="t"/>
  <primitive id="overriding" template="t">
    <instance_attributes id="pa">
      <nvpair id="pa1" name="tied" value="own"/><nvpair id="pa2" name="scored" value="own"/>
      <nvpair id="pa3" name="unset" value="#default"/>
    </instance_attributes>
    <operations><op id="o4" name="monitor" interval="11s" role="Started"/></operations>
  </primitive>
  <primitive id="sharing" template="t"><operations id-ref="shared"/></primitive>
  <primitive id="indirect" template="referring"/>
  <primitive id="hiding" template="referring">
    <operations><op id="o5" name="start" interval="0"/></operations>
  </primitive>
</resources><constraints/></configuration><status/></cib>
