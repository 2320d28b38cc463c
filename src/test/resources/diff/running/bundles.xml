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
          <nvpair id="bmc-inst-pcmk_host_list" name="pcmk_host_list" value="oak elm ash"/>
        </instance_attributes>
        <operations>
          <op id="bmc-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <bundle id="shop">
        <podman image="registry.example/shop:1" replicas="2" network="host"/>
        <network control-port="3122"/>
        <storage>
          <storage-mapping id="shop-data" source-dir="/srv/shop" target-dir="/data"/>
        </storage>
        <primitive id="shop-app" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="shop-app-monitor" name="monitor" interval="30s"/>
          </operations>
        </primitive>
      </bundle>
      <bundle id="cache">
        <docker image="registry.example/cache:1" replicas="2"/>
        <network ip-range-start="192.0.2.131" host-netmask="24">
          <port-mapping id="cache-port" port="80"/>
        </network>
        <primitive id="cache-app" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="cache-app-monitor" name="monitor" interval="30s"/>
          </operations>
        </primitive>
      </bundle>
      <bundle id="proxy">
        <podman image="registry.example/proxy:1"/>
        <network>
          <port-mapping id="proxy-port" port="443"/>
        </network>
      </bundle>
      <primitive id="client" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="client-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="shop-then-client" first="shop" then="client"/>
      <rsc_location id="proxy-on-ash" rsc="proxy" node="ash" score="100"/>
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
