<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" dc-uuid="1" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-clus-dc-version" name="dc-version" value="2.1.5"/>
        <nvpair id="cib-clus-cluster-name" name="cluster-name" value="shop"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="oak">
        <instance_attributes id="oak-inst">
          <nvpair id="oak-inst-master-db" name="master-db" value="10"/>
        </instance_attributes>
      </node>
      <node id="2" uname="elm">
        <instance_attributes id="elm-inst">
          <nvpair id="elm-inst-master-db" name="master-db" value="5"/>
        </instance_attributes>
      </node>
      <node id="3" uname="ash">
        <instance_attributes id="ash-inst">
          <nvpair id="ash-inst-master-db" name="master-db" value="2"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="bmc" class="stonith" type="fence_ipmilan">
        <instance_attributes id="bmc-inst">
          <nvpair id="bmc-inst-ip" name="ip" value="203.0.113.1"/>
          <nvpair id="bmc-inst-pcmk_host_list" name="pcmk_host_list" value="oak elm ash"/>
        </instance_attributes>
        <operations>
          <op id="bmc-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <clone id="base-clone">
        <meta_attributes id="base-clone-meta">
          <nvpair id="base-clone-meta-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <group id="base">
          <primitive id="lock" class="ocf" provider="pacemaker" type="Dummy">
            <operations>
              <op id="lock-monitor" name="monitor" interval="30s"/>
            </operations>
          </primitive>
          <primitive id="volume" class="ocf" provider="pacemaker" type="Dummy">
            <operations>
              <op id="volume-monitor" name="monitor" interval="30s"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <clone id="db-clone">
        <meta_attributes id="db-clone-meta">
          <nvpair id="db-clone-meta-promotable" name="promotable" value="true"/>
          <nvpair id="db-clone-meta-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="db-monitor" name="monitor" interval="10s" role="Promoted"/>
          </operations>
        </primitive>
      </clone>
      <clone id="worker-clone">
        <meta_attributes id="worker-clone-meta">
          <nvpair id="worker-clone-meta-globally-unique" name="globally-unique" value="true"/>
          <nvpair id="worker-clone-meta-clone-max" name="clone-max" value="4"/>
          <nvpair id="worker-clone-meta-clone-node-max" name="clone-node-max" value="2"/>
        </meta_attributes>
        <primitive id="worker" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="worker-monitor" name="monitor" interval="30s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="client" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="client-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="base-clone-then-db-clone" first="base-clone" then="db-clone"/>
      <rsc_order id="db-clone-then-client" first="db-clone" then="client" first-action="promote" then-action="start"/>
      <rsc_colocation id="client-with-db-clone" rsc="client" with-rsc="db-clone" score="INFINITY" with-rsc-role="Promoted"/>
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
