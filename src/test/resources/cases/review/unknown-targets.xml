<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="5" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="o-dc-version" name="dc-version" value="2.1.5"/>
</cluster_property_set></crm_config>
<nodes><node id="1" uname="ash"/><node id="2" uname="birch"/></nodes>
<resources>
<primitive id="fence" class="stonith" type="fence_xvm">
  <operations><op id="fence-monitor-60s" name="monitor" interval="60s" timeout="60s"/></operations>
</primitive>
<primitive id="app" class="ocf" provider="pacemaker" type="Dummy">
  <operations><op id="app-monitor-10s" name="monitor" interval="10s" timeout="20s"/></operations>
</primitive>
</resources>
<constraints/>
</configuration>
<status>
</status>
</cib>
