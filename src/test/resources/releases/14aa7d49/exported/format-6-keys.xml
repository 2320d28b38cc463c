<cib validate-with="pacemaker-3.7" crm_feature_set="3.1.0" epoch="0" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-watchdog-timeout" name="stonith-watchdog-timeout" value="10s"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ash"/>
      <node id="2" uname="elm"/>
    </nodes>
    <resources>
      <primitive id="fence-ash" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-ash-instance_attributes">
          <nvpair id="fence-ash-instance_attributes-ip" name="ip" value="192.0.2.111"/>
          <nvpair id="fence-ash-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-ash-instance_attributes-username" name="username" value="fencing"/>
          <nvpair id="fence-ash-instance_attributes-password" name="password" value="QUORATE-SECRET(bmc)"/>
          <nvpair id="fence-ash-instance_attributes-pcmk_delay_base" name="pcmk_delay_base" value="10s"/>
          <nvpair id="fence-ash-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="ash"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-ash-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="fence-elm" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-elm-instance_attributes">
          <nvpair id="fence-elm-instance_attributes-ip" name="ip" value="192.0.2.112"/>
          <nvpair id="fence-elm-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-elm-instance_attributes-username" name="username" value="fencing"/>
          <nvpair id="fence-elm-instance_attributes-password" name="password" value="QUORATE-SECRET(bmc)"/>
          <nvpair id="fence-elm-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="elm"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-elm-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="fence-oak" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-oak-instance_attributes">
          <nvpair id="fence-oak-instance_attributes-ip" name="ip" value="192.0.2.113"/>
          <nvpair id="fence-oak-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-oak-instance_attributes-username" name="username" value="fencing"/>
          <nvpair id="fence-oak-instance_attributes-password" name="password" value="QUORATE-SECRET(bmc)"/>
          <nvpair id="fence-oak-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="oak"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-oak-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="watchdog" class="stonith" type="fence_watchdog">
        <instance_attributes id="watchdog-instance_attributes">
          <nvpair id="watchdog-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="ash,elm,oak"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="watchdog-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="oak" class="ocf" type="remote" provider="pacemaker">
        <instance_attributes id="oak-instance_attributes">
          <nvpair id="oak-instance_attributes-server" name="server" value="192.0.2.13"/>
        </instance_attributes>
        <operations>
          <op name="start" interval="0s" timeout="60s" id="oak-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="60s" id="oak-stop-interval-0s"/>
          <op name="monitor" interval="60s" timeout="30s" id="oak-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="vm-guest" class="ocf" type="VirtualDomain" provider="heartbeat">
        <instance_attributes id="vm-guest-instance_attributes">
          <nvpair id="vm-guest-instance_attributes-config" name="config" value="/etc/libvirt/qemu/guest.xml"/>
        </instance_attributes>
        <meta_attributes id="vm-guest-meta_attributes">
          <nvpair id="vm-guest-meta_attributes-remote-node" name="remote-node" value="guest"/>
          <nvpair id="vm-guest-meta_attributes-remote-addr" name="remote-addr" value="192.0.2.21"/>
        </meta_attributes>
        <operations>
          <op name="start" interval="0s" timeout="90s" id="vm-guest-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="90s" id="vm-guest-stop-interval-0s"/>
          <op name="monitor" interval="10s" timeout="30s" id="vm-guest-monitor-interval-10s"/>
        </operations>
      </primitive>
      <primitive id="db" class="ocf" type="Dummy" provider="pacemaker">
        <operations>
          <op name="start" interval="0s" timeout="20s" id="db-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="db-stop-interval-0s"/>
          <op name="monitor" interval="10s" timeout="20s" id="db-monitor-interval-10s"/>
        </operations>
      </primitive>
      <primitive id="web" class="ocf" type="Dummy" provider="pacemaker">
        <operations>
          <op name="start" interval="0s" timeout="20s" id="web-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="web-stop-interval-0s"/>
          <op name="monitor" interval="10s" timeout="20s" id="web-monitor-interval-10s"/>
        </operations>
      </primitive>
      <primitive id="cache" class="ocf" type="Dummy" provider="pacemaker">
        <operations>
          <op name="start" interval="0s" timeout="20s" id="cache-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="cache-stop-interval-0s"/>
          <op name="monitor" interval="10s" timeout="20s" id="cache-monitor-interval-10s"/>
        </operations>
      </primitive>
      <primitive id="mail" class="ocf" type="Dummy" provider="pacemaker">
        <operations>
          <op name="start" interval="0s" timeout="20s" id="mail-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="mail-stop-interval-0s"/>
          <op name="monitor" interval="10s" timeout="20s" id="mail-monitor-interval-10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="db-before-web" first="db" then="web"/>
      <rsc_order id="cache-before-mail" first="cache" then="mail"/>
      <rsc_location id="db-on-ash" rsc="db" node="ash" score="INFINITY" resource-discovery="exclusive"/>
    </constraints>
    <fencing-topology>
      <fencing-level id="fl-ash-1" index="1" target="ash" devices="fence-ash"/>
      <fencing-level id="fl-ash-2" index="2" target="ash" devices="watchdog"/>
      <fencing-level id="fl-elm-1" index="1" target="elm" devices="fence-elm"/>
      <fencing-level id="fl-elm-2" index="2" target="elm" devices="watchdog"/>
      <fencing-level id="fl-oak-1" index="1" target="oak" devices="fence-oak"/>
      <fencing-level id="fl-oak-2" index="2" target="oak" devices="watchdog"/>
    </fencing-topology>
  </configuration>
  <status/>
</cib>
