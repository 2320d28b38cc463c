<cib validate-with="pacemaker-3.7" crm_feature_set="3.1.0" epoch="0" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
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
          <nvpair id="fence-ash-instance_attributes-password" name="password" value="QUORATE-SECRET(fencing-password)"/>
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
          <nvpair id="fence-elm-instance_attributes-password" name="password" value="QUORATE-SECRET(fencing-password)"/>
          <nvpair id="fence-elm-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="elm"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-elm-monitor-interval-60s"/>
        </operations>
      </primitive>
      <clone id="db-clone">
        <primitive id="db" class="ocf" type="pgsqlms" provider="heartbeat">
          <operations>
            <op name="start" interval="0s" timeout="60s" id="db-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="60s" id="db-stop-interval-0s"/>
            <op name="promote" interval="0s" timeout="30s" id="db-promote-interval-0s"/>
            <op name="demote" interval="0s" timeout="120s" id="db-demote-interval-0s"/>
            <op name="notify" interval="0s" timeout="60s" id="db-notify-interval-0s"/>
            <op name="monitor" interval="15s" timeout="10s" role="Promoted" id="db-monitor-interval-15s"/>
            <op name="monitor" interval="16s" timeout="10s" role="Unpromoted" id="db-monitor-interval-16s"/>
          </operations>
        </primitive>
        <meta_attributes id="db-clone-meta_attributes">
          <nvpair id="db-clone-meta_attributes-promotable" name="promotable" value="true"/>
          <nvpair id="db-clone-meta_attributes-notify" name="notify" value="true"/>
        </meta_attributes>
      </clone>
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
      <primitive id="vip" class="ocf" type="IPaddr2" provider="heartbeat">
        <instance_attributes id="vip-instance_attributes">
          <nvpair id="vip-instance_attributes-ip" name="ip" value="192.0.2.80"/>
          <nvpair id="vip-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations>
          <op name="start" interval="0s" timeout="20s" id="vip-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="vip-stop-interval-0s"/>
          <op name="monitor" interval="10s" timeout="20s" id="vip-monitor-interval-10s"/>
        </operations>
      </primitive>
      <primitive id="web" class="systemd" type="nginx">
        <operations>
          <op name="start" interval="0s" timeout="100s" id="web-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="100s" id="web-stop-interval-0s"/>
          <op name="monitor" interval="60s" timeout="100s" id="web-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="ledger" class="ocf" type="ledger" provider="shop">
        <meta_attributes id="ledger-meta_attributes">
          <nvpair id="ledger-meta_attributes-resource-stickiness" name="resource-stickiness" value="0"/>
        </meta_attributes>
        <operations>
          <op name="monitor" interval="60s" id="ledger-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="files" class="ocf" type="Filesystem" provider="heartbeat">
        <instance_attributes id="files-instance_attributes">
          <nvpair id="files-instance_attributes-device" name="device" value="/dev/mapper/data"/>
          <nvpair id="files-instance_attributes-directory" name="directory" value="/srv"/>
          <nvpair id="files-instance_attributes-fstype" name="fstype" value="xfs"/>
        </instance_attributes>
        <operations>
          <op name="start" interval="0s" timeout="60s" id="files-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="60s" id="files-stop-interval-0s"/>
          <op name="monitor" interval="20s" timeout="40s" id="files-monitor-interval-20s"/>
        </operations>
      </primitive>
      <primitive id="manual" class="ocf" type="Dummy" provider="pacemaker">
        <meta_attributes id="manual-meta_attributes">
          <nvpair id="manual-meta_attributes-is-managed" name="is-managed" value="false"/>
        </meta_attributes>
        <operations>
          <op name="start" interval="0s" timeout="20s" id="manual-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="manual-stop-interval-0s"/>
          <op name="monitor" interval="10s" timeout="20s" id="manual-monitor-interval-10s"/>
        </operations>
      </primitive>
      <clone id="ping-clone">
        <primitive id="ping" class="ocf" type="ping" provider="pacemaker">
          <instance_attributes id="ping-instance_attributes">
            <nvpair id="ping-instance_attributes-host_list" name="host_list" value="192.0.2.1"/>
          </instance_attributes>
          <operations>
            <op name="start" interval="0s" timeout="60s" id="ping-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="ping-stop-interval-0s"/>
            <op name="monitor" interval="10s" timeout="60s" id="ping-monitor-interval-10s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="ledger-prefers-ash" rsc="ledger" node="ash" score="100"/>
      <rsc_location id="files-only-on-ash" rsc="files">
        <rule id="files-only-on-ash-rule" score="-INFINITY">
          <expression id="files-only-on-ash-rule-expr" attribute="#uname" operation="ne" value="ash"/>
        </rule>
      </rsc_location>
      <rsc_order id="files-before-web" first="files" then="web"/>
      <rsc_location id="vip-needs-gateway" rsc="vip">
        <rule id="vip-needs-gateway-rule" score="-INFINITY">
          <expression id="vip-needs-gateway-rule-expr" attribute="pingd" operation="lt" value="1"/>
        </rule>
      </rsc_location>
      <rsc_location id="web-on-guest" rsc="web" node="guest" score="100"/>
      <rsc_location id="db-avoids-guest" rsc="db-clone" node="guest" score="-INFINITY"/>
      <rsc_colocation id="vip-with-db" rsc="vip" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>
    </constraints>
    <fencing-topology>
      <fencing-level id="ash-first" index="1" target="ash" devices="fence-ash"/>
    </fencing-topology>
  </configuration>
  <status/>
</cib>
