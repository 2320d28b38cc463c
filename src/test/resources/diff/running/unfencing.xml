<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" dc-uuid="1" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-clus-dc-version" name="dc-version" value="2.1.5"/>
        <nvpair id="cib-clus-cluster-name" name="cluster-name" value="shop"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="oak"/>
      <node id="2" uname="elm"/>
      <node id="3" uname="ash"/>
    </nodes>
    <resources>
      <primitive id="bmc" class="stonith" type="fence_ipmilan">
        <instance_attributes id="bmc-inst">
          <nvpair id="bmc-inst-ip" name="ip" value="203.0.113.1"/>
          <nvpair id="bmc-inst-pcmk_host_list" name="pcmk_host_list" value="oak elm ash dune"/>
        </instance_attributes>
        <operations>
          <op id="bmc-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <primitive id="disks" class="stonith" type="fence_scsi">
        <instance_attributes id="disks-inst">
          <nvpair id="disks-inst-devices" name="devices" value="/dev/mapper/lun1"/>
          <nvpair id="disks-inst-pcmk_host_list" name="pcmk_host_list" value="oak elm ash"/>
        </instance_attributes>
        <meta_attributes id="disks-meta">
          <nvpair id="disks-meta-provides" name="provides" value="unfencing"/>
        </meta_attributes>
        <operations>
          <op id="disks-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <primitive id="dune" class="ocf" provider="pacemaker" type="remote">
        <instance_attributes id="dune-inst">
          <nvpair id="dune-inst-server" name="server" value="192.0.2.21"/>
        </instance_attributes>
        <operations>
          <op id="dune-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
        <instance_attributes id="vm-inst">
          <nvpair id="vm-inst-config" name="config" value="/etc/vm.xml"/>
        </instance_attributes>
        <meta_attributes id="vm-meta">
          <nvpair id="vm-meta-remote-node" name="remote-node" value="hut"/>
          <nvpair id="vm-meta-remote-addr" name="remote-addr" value="192.0.2.31"/>
        </meta_attributes>
        <operations>
          <op id="vm-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <primitive id="ledger" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="ledger-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <primitive id="queue" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="queue-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <primitive id="light" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="light-meta">
          <nvpair id="light-meta-requires" name="requires" value="fencing"/>
        </meta_attributes>
        <operations>
          <op id="light-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <primitive id="backup" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="backup-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <primitive id="wiki" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="wiki-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <clone id="lock-clone">
        <primitive id="lock" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="lock-monitor" name="monitor" interval="30s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="bmc-on-oak" rsc="bmc" node="oak" score="100"/>
      <rsc_location id="disks-on-elm" rsc="disks" node="elm" score="100"/>
      <rsc_location id="ledger-on-oak" rsc="ledger" node="oak" score="100"/>
      <rsc_location id="queue-on-elm" rsc="queue" node="elm" score="100"/>
      <rsc_location id="light-on-elm" rsc="light" node="elm" score="100"/>
      <rsc_location id="vm-on-ash" rsc="vm" node="ash" score="100"/>
      <rsc_location id="backup-on-dune" rsc="backup" node="dune" score="100"/>
      <rsc_location id="wiki-on-hut" rsc="wiki" node="hut" score="100"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="resources-meta">
        <nvpair id="resources-meta-resource-stickiness" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="operations-meta">
        <nvpair id="operations-meta-timeout" name="timeout" value="60s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status/>
</cib>
