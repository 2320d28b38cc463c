<cib validate-with="pacemaker-3.7" crm_feature_set="3.1.0" epoch="0" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="ash"/>
      <node id="2" uname="elm"/>
      <node id="3" uname="oak"/>
    </nodes>
    <resources>
      <primitive id="fence-ash" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-ash-instance_attributes">
          <nvpair id="fence-ash-instance_attributes-ip" name="ip" value="198.51.100.11"/>
          <nvpair id="fence-ash-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-ash-instance_attributes-username" name="username" value="fencing"/>
          <nvpair id="fence-ash-instance_attributes-password" name="password" value="QUORATE-SECRET(bmc)"/>
          <nvpair id="fence-ash-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="ash"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-ash-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="fence-elm" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-elm-instance_attributes">
          <nvpair id="fence-elm-instance_attributes-ip" name="ip" value="198.51.100.12"/>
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
          <nvpair id="fence-oak-instance_attributes-ip" name="ip" value="198.51.100.13"/>
          <nvpair id="fence-oak-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-oak-instance_attributes-username" name="username" value="fencing"/>
          <nvpair id="fence-oak-instance_attributes-password" name="password" value="QUORATE-SECRET(bmc)"/>
          <nvpair id="fence-oak-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="oak"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-oak-monitor-interval-60s"/>
        </operations>
      </primitive>
      <clone id="db-clone">
        <primitive id="db" class="ocf" type="pgsqlms" provider="heartbeat">
          <operations>
            <op name="monitor" interval="15s" timeout="10s" role="Promoted" id="db-monitor-interval-15s"/>
            <op name="monitor" interval="16s" timeout="10s" role="Unpromoted" id="db-monitor-interval-16s"/>
          </operations>
        </primitive>
        <meta_attributes id="db-clone-meta_attributes">
          <nvpair id="db-clone-meta_attributes-promotable" name="promotable" value="true"/>
          <nvpair id="db-clone-meta_attributes-notify" name="notify" value="true"/>
        </meta_attributes>
      </clone>
      <primitive id="guest" class="ocf" type="VirtualDomain" provider="heartbeat">
        <instance_attributes id="guest-instance_attributes">
          <nvpair id="guest-instance_attributes-config" name="config" value="/etc/libvirt/qemu/guest.xml"/>
          <nvpair id="guest-instance_attributes-migration_transport" name="migration_transport" value="ssh"/>
        </instance_attributes>
        <meta_attributes id="guest-meta_attributes">
          <nvpair id="guest-meta_attributes-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op name="start" interval="0s" timeout="90s" id="guest-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="90s" id="guest-stop-interval-0s"/>
          <op name="monitor" interval="10s" timeout="30s" id="guest-monitor-interval-10s"/>
          <op name="migrate_to" interval="0s" timeout="120s" id="guest-migrate_to-interval-0s"/>
          <op name="migrate_from" interval="0s" timeout="60s" id="guest-migrate_from-interval-0s"/>
        </operations>
      </primitive>
      <primitive id="mail" class="ocf" type="postfix" provider="heartbeat">
        <instance_attributes id="mail-instance_attributes">
          <nvpair id="mail-instance_attributes-config_dir" name="config_dir" value="/var/spool/postfix/etc"/>
        </instance_attributes>
        <operations>
          <op name="start" interval="0s" timeout="20s" id="mail-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="mail-stop-interval-0s"/>
          <op name="monitor" interval="60s" timeout="20s" id="mail-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="spool" class="ocf" type="Filesystem" provider="heartbeat">
        <instance_attributes id="spool-instance_attributes">
          <nvpair id="spool-instance_attributes-device" name="device" value="192.0.2.20:/spool"/>
          <nvpair id="spool-instance_attributes-directory" name="directory" value="/var/spool/postfix"/>
          <nvpair id="spool-instance_attributes-fstype" name="fstype" value="nfs"/>
        </instance_attributes>
        <operations>
          <op name="start" interval="0s" timeout="60s" id="spool-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="60s" id="spool-stop-interval-0s"/>
          <op name="monitor" interval="20s" timeout="40s" id="spool-monitor-interval-20s"/>
        </operations>
      </primitive>
      <group id="shop">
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
      </group>
    </resources>
    <constraints>
      <rsc_order id="spool-before-mail" first="spool" then="mail"/>
    </constraints>
  </configuration>
  <status/>
</cib>
