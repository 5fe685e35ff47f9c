<config xmlns="urn:org:jgroups">
    <TCP bind_addr="${id}" bind_port="7800" port_range="0" diag.enabled="false"/>
    <TCPPING initial_hosts="${hosts:n1[7800],n2[7800],n3[7800],n4[7800],n5[7800]}" port_range="0"/>
    <MERGE3 min_interval="1000" max_interval="3000"/>
    <FD_ALL3 timeout="2000" interval="500"/>
    <VERIFY_SUSPECT2 timeout="500"/>
    <pbcast.NAKACK2 use_mcast_xmit="false"/>
    <UNICAST3/>
    <pbcast.STABLE/>
    <raft.NO_DUPES/>
    <pbcast.GMS join_timeout="1000" print_local_addr="false"/>
    <FRAG4/>
    <raft.ELECTION/>
    <raft.RAFT members="${members:n1,n2,n3,n4,n5}" resend_interval="20" raft_id="${id}"
               log_dir="data" log_class="org.jgroups.protocols.raft.FileBasedLog"/>
    <raft.REDIRECT/>
</config>
