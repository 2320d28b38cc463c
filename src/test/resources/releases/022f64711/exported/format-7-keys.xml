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
          <nvpair id="fence-ash-instance_attributes-ip" name="ip" value="198.51.100.11"/>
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
          <nvpair id="fence-elm-instance_attributes-ip" name="ip" value="198.51.100.12"/>
          <nvpair id="fence-elm-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-elm-instance_attributes-username" name="username" value="fencing"/>
          <nvpair id="fence-elm-instance_attributes-password" name="password" value="QUORATE-SECRET(fencing-password)"/>
          <nvpair id="fence-elm-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="elm"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-elm-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="ledger" class="ocf" type="ledger" provider="shop">
        <operations>
          <op name="monitor" interval="60s" id="ledger-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="vm-till" class="ocf" type="VirtualDomain" provider="heartbeat">
        <instance_attributes id="vm-till-instance_attributes">
          <nvpair id="vm-till-instance_attributes-config" name="config" value="/etc/libvirt/qemu/till.xml"/>
        </instance_attributes>
        <meta_attributes id="vm-till-meta_attributes">
          <nvpair id="vm-till-meta_attributes-remote-node" name="remote-node" value="till"/>
        </meta_attributes>
        <operations>
          <op name="start" interval="0s" timeout="90s" id="vm-till-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="90s" id="vm-till-stop-interval-0s"/>
          <op name="monitor" interval="10s" timeout="30s" id="vm-till-monitor-interval-10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
