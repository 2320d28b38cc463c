<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.2" epoch="5" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-name" name="cluster-name" value="customer-billing-production-frankfurt-primary"/>
        <nvpair id="options-version" name="dc-version" value="2.1.5"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="prod-database-frankfurt-01.infrastructure.example.com"/>
      <node id="2" uname="prod-database-frankfurt-02.infrastructure.example.com"/>
      <node id="3" uname="prod-database-frankfurt-03.infrastructure.example.com"/>
    </nodes>
    <resources>
      <primitive id="fence-ipmi-prod-database-frankfurt-01" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-ipmi-prod-database-frankfurt-01-inst">
          <nvpair id="fence-ipmi-prod-database-frankfurt-01-ip" name="ip" value="bmc-prod-database-frankfurt-01.infrastructure.example.com"/>
          <nvpair id="fence-ipmi-prod-database-frankfurt-01-username" name="username" value="cluster-fencing-operator"/>
          <nvpair id="fence-ipmi-prod-database-frankfurt-01-pcmk_host_list" name="pcmk_host_list" value="prod-database-frankfurt-01.infrastructure.example.com"/>
        </instance_attributes>
        <operations><op id="fence-ipmi-prod-database-frankfurt-01-monitor" name="monitor" interval="30s" timeout="60s"/></operations>
      </primitive>
      <primitive id="fence-ipmi-prod-database-frankfurt-02" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-ipmi-prod-database-frankfurt-02-inst">
          <nvpair id="fence-ipmi-prod-database-frankfurt-02-ip" name="ip" value="bmc-prod-database-frankfurt-02.infrastructure.example.com"/>
          <nvpair id="fence-ipmi-prod-database-frankfurt-02-username" name="username" value="cluster-fencing-operator"/>
          <nvpair id="fence-ipmi-prod-database-frankfurt-02-pcmk_host_list" name="pcmk_host_list" value="prod-database-frankfurt-02.infrastructure.example.com"/>
        </instance_attributes>
        <operations><op id="fence-ipmi-prod-database-frankfurt-02-monitor" name="monitor" interval="30s" timeout="60s"/></operations>
      </primitive>
      <primitive id="prod-reporting-worker-amsterdam-01.infrastructure.example.com" class="ocf" provider="pacemaker" type="remote">
        <operations><op id="prod-reporting-worker-amsterdam-01.infrastructure.example.com-monitor" name="monitor" interval="30s" timeout="60s"/></operations>
      </primitive>
      <primitive id="virtual-machine-customer-portal-frontend-01" class="ocf" provider="heartbeat" type="VirtualDomain">
        <instance_attributes id="virtual-machine-customer-portal-frontend-01-inst">
          <nvpair id="virtual-machine-customer-portal-frontend-01-config" name="config" value="/etc/pacemaker/virtual-machines/customer-portal-frontend-01.xml"/>
        </instance_attributes>
        <meta_attributes id="virtual-machine-customer-portal-frontend-01-meta">
          <nvpair id="virtual-machine-customer-portal-frontend-01-remote-node" name="remote-node" value="customer-portal-frontend-guest-01"/>
        </meta_attributes>
        <operations><op id="virtual-machine-customer-portal-frontend-01-monitor" name="monitor" interval="30s" timeout="60s"/></operations>
      </primitive>
      <group id="grp_CustomerBillingArchive_Production_PRD_HDB00">
        <primitive id="rsc_filesystem_CustomerBillingArchive_PRD_HDB00" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="rsc_filesystem_CustomerBillingArchive_PRD_HDB00-inst">
            <nvpair id="rsc_filesystem_CustomerBillingArchive_PRD_HDB00-device" name="device" value="/dev/mapper/vg_customer_billing-lv_archive_production"/>
            <nvpair id="rsc_filesystem_CustomerBillingArchive_PRD_HDB00-directory" name="directory" value="/srv/customer-billing/archive"/>
            <nvpair id="rsc_filesystem_CustomerBillingArchive_PRD_HDB00-fstype" name="fstype" value="xfs"/>
          </instance_attributes>
          <operations><op id="rsc_filesystem_CustomerBillingArchive_PRD_HDB00-monitor" name="monitor" interval="30s" timeout="60s"/></operations>
        </primitive>
        <primitive id="rsc_ipaddress_CustomerBillingArchive_PRD_HDB00" class="ocf" provider="heartbeat" type="IPaddr2">
          <operations><op id="rsc_ipaddress_CustomerBillingArchive_PRD_HDB00-monitor" name="monitor" interval="30s" timeout="60s"/></operations>
        </primitive>
        <primitive id="rsc_webserver_CustomerBillingArchive_PRD_HDB00" class="ocf" provider="heartbeat" type="apache">
        </primitive>
      </group>
      <clone id="postgresql-customer-billing-replicated-database-clone">
        <meta_attributes id="postgresql-customer-billing-replicated-database-clone-meta">
          <nvpair id="postgresql-customer-billing-replicated-database-clone-promotable" name="promotable" value="true"/>
          <nvpair id="postgresql-customer-billing-replicated-database-clone-clone-max" name="clone-max" value="3"/>
        </meta_attributes>
        <primitive id="postgresql-customer-billing-replicated-database" class="ocf" provider="pacemaker" type="Stateful">
          <operations><op id="postgresql-customer-billing-replicated-database-monitor" name="monitor" interval="30s" timeout="60s"/></operations>
        </primitive>
      </clone>
      <primitive id="nightly-settlement-report-generator-for-all-regions" class="systemd" type="nightly-settlement-report-generator">
        <operations><op id="nightly-settlement-report-generator-for-all-regions-monitor" name="monitor" interval="30s" timeout="60s"/></operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="location-nightly-settlement-report-generator-for-all-regions" rsc="nightly-settlement-report-generator-for-all-regions" node="prod-reporting-worker-amsterdam-01.infrastructure.example.com" score="100"/>
      <rsc_colocation id="colocation-billing-archive-with-promoted-database" rsc="grp_CustomerBillingArchive_Production_PRD_HDB00" with-rsc="postgresql-customer-billing-replicated-database-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="order-promote-database-then-start-billing-archive" first="postgresql-customer-billing-replicated-database-clone" first-action="promote" then="grp_CustomerBillingArchive_Production_PRD_HDB00" then-action="start"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="prod-database-frankfurt-01.infrastructure.example.com" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="postgresql-customer-billing-replicated-database" class="ocf" provider="pacemaker" type="Stateful">
          <lrm_rsc_op id="postgresql-customer-billing-replicated-database_last_0" operation_key="postgresql-customer-billing-replicated-database_start_0" operation="start" call-id="2" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.2"/>
        </lrm_resource>
        <lrm_resource id="virtual-machine-customer-portal-frontend-01" class="ocf" provider="heartbeat" type="VirtualDomain">
          <lrm_rsc_op id="virtual-machine-customer-portal-frontend-01_last_0" operation_key="virtual-machine-customer-portal-frontend-01_start_0" operation="start" call-id="2" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.2"/>
        </lrm_resource>
        <lrm_resource id="prod-reporting-worker-amsterdam-01.infrastructure.example.com" class="ocf" provider="pacemaker" type="remote">
          <lrm_rsc_op id="prod-reporting-worker-amsterdam-01.infrastructure.example.com_last_0" operation_key="prod-reporting-worker-amsterdam-01.infrastructure.example.com_start_0" operation="start" call-id="2" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.2"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
    <node_state id="2" uname="prod-database-frankfurt-02.infrastructure.example.com" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2"><lrm_resources>
        <lrm_resource id="postgresql-customer-billing-replicated-database" class="ocf" provider="pacemaker" type="Stateful">
          <lrm_rsc_op id="postgresql-customer-billing-replicated-database_last_0" operation_key="postgresql-customer-billing-replicated-database_start_0" operation="start" call-id="2" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.2"/>
        </lrm_resource>
        <lrm_resource id="rsc_filesystem_CustomerBillingArchive_PRD_HDB00" class="ocf" provider="heartbeat" type="Filesystem">
          <lrm_rsc_op id="rsc_filesystem_CustomerBillingArchive_PRD_HDB00_last_0" operation_key="rsc_filesystem_CustomerBillingArchive_PRD_HDB00_start_0" operation="start" call-id="2" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.2"/>
        </lrm_resource>
        <lrm_resource id="rsc_ipaddress_CustomerBillingArchive_PRD_HDB00" class="ocf" provider="heartbeat" type="IPaddr2">
          <lrm_rsc_op id="rsc_ipaddress_CustomerBillingArchive_PRD_HDB00_last_0" operation_key="rsc_ipaddress_CustomerBillingArchive_PRD_HDB00_start_0" operation="start" call-id="2" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.2"/>
        </lrm_resource>
        <lrm_resource id="rsc_webserver_CustomerBillingArchive_PRD_HDB00" class="ocf" provider="heartbeat" type="apache">
          <lrm_rsc_op id="rsc_webserver_CustomerBillingArchive_PRD_HDB00_last_0" operation_key="rsc_webserver_CustomerBillingArchive_PRD_HDB00_start_0" operation="start" call-id="2" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.2"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
    <node_state id="3" uname="prod-database-frankfurt-03.infrastructure.example.com" in_ccm="false" crmd="offline" join="down" expected="member">
      <lrm id="3"><lrm_resources>
        <lrm_resource id="postgresql-customer-billing-replicated-database" class="ocf" provider="pacemaker" type="Stateful">
          <lrm_rsc_op id="postgresql-customer-billing-replicated-database_last_0" operation_key="postgresql-customer-billing-replicated-database_start_0" operation="start" call-id="2" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.2"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
  </status>
</cib>
