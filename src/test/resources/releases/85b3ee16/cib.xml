<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="87" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="shop"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="shop1"/>
      <node id="2" uname="shop2"/>
      <node id="3" uname="shop3"/>
      <node id="4" uname="shop4"/>
    </nodes>
    <resources>
      <primitive id="fence-shop1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-shop1-instance_attributes">
          <nvpair id="fence-shop1-instance_attributes-ip" name="ip" value="203.0.113.11"/>
          <nvpair id="fence-shop1-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-shop1-instance_attributes-password_script" name="password_script" value="/etc/pacemaker/bmc-password"/>
          <nvpair id="fence-shop1-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="shop1"/>
          <nvpair id="fence-shop1-instance_attributes-username" name="username" value="fencing"/>
        </instance_attributes>
        <operations>
          <op id="fence-shop1-monitor-interval-60s" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <primitive id="fence-shop2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-shop2-instance_attributes">
          <nvpair id="fence-shop2-instance_attributes-ip" name="ip" value="203.0.113.12"/>
          <nvpair id="fence-shop2-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-shop2-instance_attributes-password_script" name="password_script" value="/etc/pacemaker/bmc-password"/>
          <nvpair id="fence-shop2-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="shop2"/>
          <nvpair id="fence-shop2-instance_attributes-username" name="username" value="fencing"/>
        </instance_attributes>
        <operations>
          <op id="fence-shop2-monitor-interval-60s" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <primitive id="fence-shop3" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-shop3-instance_attributes">
          <nvpair id="fence-shop3-instance_attributes-ip" name="ip" value="203.0.113.13"/>
          <nvpair id="fence-shop3-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-shop3-instance_attributes-password_script" name="password_script" value="/etc/pacemaker/bmc-password"/>
          <nvpair id="fence-shop3-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="shop3"/>
          <nvpair id="fence-shop3-instance_attributes-username" name="username" value="fencing"/>
        </instance_attributes>
        <operations>
          <op id="fence-shop3-monitor-interval-60s" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <primitive id="fence-shop4" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-shop4-instance_attributes">
          <nvpair id="fence-shop4-instance_attributes-ip" name="ip" value="203.0.113.14"/>
          <nvpair id="fence-shop4-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-shop4-instance_attributes-password_script" name="password_script" value="/etc/pacemaker/bmc-password"/>
          <nvpair id="fence-shop4-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="shop04"/>
          <nvpair id="fence-shop4-instance_attributes-username" name="username" value="fencing"/>
        </instance_attributes>
        <operations>
          <op id="fence-shop4-monitor-interval-60s" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <primitive id="fence-pdu" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="fence-pdu-instance_attributes">
          <nvpair id="fence-pdu-instance_attributes-ip" name="ip" value="203.0.113.50"/>
          <nvpair id="fence-pdu-instance_attributes-password_script" name="password_script" value="/etc/pacemaker/pdu-password"/>
          <nvpair id="fence-pdu-instance_attributes-pcmk_host_map" name="pcmk_host_map" value="shop1:1;shop2:1;remote1:7"/>
          <nvpair id="fence-pdu-instance_attributes-username" name="username" value="fencing"/>
        </instance_attributes>
        <operations>
          <op id="fence-pdu-monitor-interval-60s" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <primitive id="remote1" class="ocf" provider="pacemaker" type="remote">
        <instance_attributes id="remote1-instance_attributes">
          <nvpair id="remote1-instance_attributes-reconnect_interval" name="reconnect_interval" value="60s"/>
          <nvpair id="remote1-instance_attributes-server" name="server" value="192.0.2.31"/>
        </instance_attributes>
        <operations>
          <op id="remote1-monitor-interval-30s" name="monitor" interval="30s" timeout="30s"/>
          <op id="remote1-start-interval-0s" name="start" interval="0s" timeout="60s"/>
          <op id="remote1-stop-interval-0s" name="stop" interval="0s" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="vm-web" class="ocf" provider="heartbeat" type="VirtualDomain">
        <instance_attributes id="vm-web-instance_attributes">
          <nvpair id="vm-web-instance_attributes-config" name="config" value="/etc/libvirt/qemu/web.xml"/>
          <nvpair id="vm-web-instance_attributes-hypervisor" name="hypervisor" value="qemu:///system"/>
          <nvpair id="vm-web-instance_attributes-migration_transport" name="migration_transport" value="ssh"/>
        </instance_attributes>
        <meta_attributes id="vm-web-meta_attributes">
          <nvpair id="vm-web-meta_attributes-allow-migrate" name="allow-migrate" value="true"/>
          <nvpair id="vm-web-meta_attributes-remote-addr" name="remote-addr" value="192.0.2.41"/>
          <nvpair id="vm-web-meta_attributes-remote-node" name="remote-node" value="web"/>
        </meta_attributes>
        <operations>
          <op id="vm-web-monitor-interval-30s" name="monitor" interval="30s" timeout="30s"/>
          <op id="vm-web-start-interval-0s" name="start" interval="0s" timeout="120s"/>
          <op id="vm-web-stop-interval-0s" name="stop" interval="0s" timeout="300s"/>
        </operations>
      </primitive>
      <primitive id="db" class="ocf" provider="heartbeat" type="VirtualDomain">
        <instance_attributes id="db-instance_attributes">
          <nvpair id="db-instance_attributes-config" name="config" value="/etc/libvirt/qemu/db.xml"/>
          <nvpair id="db-instance_attributes-hypervisor" name="hypervisor" value="qemu:///system"/>
          <nvpair id="db-instance_attributes-migration_transport" name="migration_transport" value="ssh"/>
        </instance_attributes>
        <meta_attributes id="db-meta_attributes">
          <nvpair id="db-meta_attributes-allow-migrate" name="allow-migrate" value="true"/>
          <nvpair id="db-meta_attributes-remote-addr" name="remote-addr" value="192.0.2.31"/>
          <nvpair id="db-meta_attributes-remote-node" name="remote-node" value="db"/>
        </meta_attributes>
        <operations>
          <op id="db-monitor-interval-30s" name="monitor" interval="30s" timeout="30s"/>
          <op id="db-start-interval-0s" name="start" interval="0s" timeout="120s"/>
          <op id="db-stop-interval-0s" name="stop" interval="0s" timeout="300s"/>
        </operations>
      </primitive>
      <primitive id="apache" class="ocf" provider="heartbeat" type="apache">
        <instance_attributes id="apache-instance_attributes">
          <nvpair id="apache-instance_attributes-configfile" name="configfile" value="/etc/apache2/apache2.conf"/>
        </instance_attributes>
        <operations>
          <op id="apache-monitor-interval-30s" name="monitor" interval="30s" timeout="30s"/>
          <op id="apache-start-interval-0s" name="start" interval="0s" timeout="60s"/>
          <op id="apache-stop-interval-0s" name="stop" interval="0s" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="postgres" class="ocf" provider="heartbeat" type="pgsql">
        <operations>
          <op id="postgres-monitor-interval-30s" name="monitor" interval="30s" timeout="30s"/>
          <op id="postgres-start-interval-0s" name="start" interval="0s" timeout="120s"/>
          <op id="postgres-stop-interval-0s" name="stop" interval="0s" timeout="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="vms-on-cluster-nodes" rsc-pattern="^(vm-web|db)$" resource-discovery="never">
        <rule id="vms-on-cluster-nodes-rule" score="-INFINITY">
          <expression id="vms-on-cluster-nodes-rule-expr" attribute="#kind" operation="ne" value="cluster"/>
        </rule>
      </rsc_location>
      <rsc_location id="apache-on-web" rsc="apache" node="web" score="INFINITY" resource-discovery="exclusive"/>
      <rsc_colocation id="apache-with-vm" rsc="apache" with-rsc="vm-web" score="INFINITY"/>
      <rsc_location id="postgres-on-db" rsc="postgres" node="db" score="INFINITY" resource-discovery="exclusive"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-meta_attributes">
        <nvpair id="rsc_defaults-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
    <fencing-topology>
      <fencing-level id="fl-shop1-1" target="shop1" index="1" devices="fence-shop1"/>
      <fencing-level id="fl-shop1-2" target="shop1" index="2" devices="fence-pdu"/>
      <fencing-level id="fl-shop2-1" target="shop2" index="1" devices="fence-shop2"/>
      <fencing-level id="fl-shop2-2" target="shop2" index="2" devices="fence-pdu-b"/>
    </fencing-topology>
  </configuration>
</cib>
