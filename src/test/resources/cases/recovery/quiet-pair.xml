<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.2" epoch="5" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config><cluster_property_set id="options"><nvpair id="o1" name="cluster-name" value="pair"/></cluster_property_set></crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_xvm">
        <instance_attributes id="f"><nvpair id="f-h" name="pcmk_host_list" value="node1 node2"/></instance_attributes>
        <operations><op id="f-m" name="monitor" interval="60s"/></operations>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
