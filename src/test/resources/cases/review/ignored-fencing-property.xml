<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="5" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="o-dc-version" name="dc-version" value="2.1.5"/>
<nvpair id="o-fencing" name="fencing-enabled" value="false"/>
</cluster_property_set></crm_config>
<nodes><node id="1" uname="ash"/><node id="2" uname="birch"/></nodes>
<resources>
<primitive id="app" class="ocf" provider="pacemaker" type="Dummy">
  <operations><op id="app-monitor-10s" name="monitor" interval="10s" timeout="20s"/></operations>
</primitive>
</resources>
<constraints/>
</configuration>
<status>
<node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="2" uname="birch" in_ccm="false" crmd="offline" join="down" expected="down"/>
</status>
</cib>
