<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
  <configuration>
    <crm_config/>
    <nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
    <resources><primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/></resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources><lrm_resource id="db" class="ocf" provider="heartbeat" type="pgsql">
        <lrm_rsc_op id="db_last_0" operation="start" call-id="3" rc-code="0" op-status="0" interval="0" exec-time="12300"/>
      </lrm_resource></lrm_resources></lrm>
    </node_state>
    <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2"><lrm_resources><lrm_resource id="db" class="ocf" provider="heartbeat" type="pgsql">
        <lrm_rsc_op id="db_last_failure_0" operation="start" call-id="3" rc-code="1" op-status="0" interval="0" exec-time="19000"/>
        <lrm_rsc_op id="db_last_0" operation="stop" call-id="4" rc-code="0" op-status="0" interval="0" exec-time="4000"/>
      </lrm_resource></lrm_resources></lrm>
    </node_state>
  </status>
</cib>
