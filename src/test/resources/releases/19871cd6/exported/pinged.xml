<cib validate-with="pacemaker-3.7" crm_feature_set="3.1.0" epoch="0" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
    </nodes>
    <resources>
      <clone id="ping-clone">
        <primitive id="ping" class="ocf" type="ping" provider="pacemaker">
          <instance_attributes id="ping-instance_attributes">
            <nvpair id="ping-instance_attributes-host_list" name="host_list" value="192.0.2.254"/>
          </instance_attributes>
        </primitive>
      </clone>
      <primitive id="web" class="ocf" type="Dummy" provider="pacemaker"/>
    </resources>
    <constraints>
      <rsc_location id="web-needs-gateway" rsc="web">
        <rule id="web-needs-gateway-rule" score="-INFINITY">
          <expression id="web-needs-gateway-rule-expr" attribute="pingd" operation="lt" value="1"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status/>
</cib>
