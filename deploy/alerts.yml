# Alert rules for a Prometheus that scrapes all nodes of one cluster in the job "quorate".
groups:
  - name: quorate
    rules:
      - alert: QuorateNodeDown
        expr: up{job="quorate"} == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} does not answer. Start it, and stop no other node."}
      - alert: QuorateNodeIsolated
        expr: quorate_isolated == 1
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} cannot reach most of the cluster, and sends its clients away. Check the network and the other nodes."}
      - alert: QuorateClockWrong
        expr: abs(quorate_clock_skew_seconds) > 1
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "The clock of {{ $labels.instance }} is {{ $value }} s from the cluster's time. Check NTP."}
      - alert: QuorateTimeUnconfirmed
        expr: min(quorate_clock_confirmed) == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Retention waits because the clocks have jumped or disagree. Run quorate doctor."}
      - alert: QuoratePeerUnreachable
        expr: count by (peer) (quorate_peer_reachable == 0)
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $value }} nodes cannot reach node {{ $labels.peer }}. The metric quorate_peer_reachable says which."}
      - alert: QuorateEdgeDown
        expr: max by (edge) (quorate_edge_up) == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "No storage node hears from edge {{ $labels.edge }}. Start it, or remove it from the cluster."}
      - alert: QuorateLinkRelayed
        expr: quorate_peer_relayed == 1
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} reaches node {{ $labels.peer }} only through another node. Check the network between the two."}
      - alert: QuorateNodeNotReady
        expr: quorate_ready == 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} gets no clients from load balancers. Its /readyz says why."}
      - alert: QuorateReplicaLags
        expr: quorate_shard_applied_index < on (shard) group_left max by (shard) (quorate_shard_applied_index offset 2m)
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The replica of shard {{ $labels.shard }} on {{ $labels.instance }} is more than two minutes behind. Run quorate doctor."}
      - alert: QuorateShardWithoutLeader
        expr: max by (shard) (quorate_shard_has_leader) == 0
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "Shard {{ $labels.shard }} has no leader and accepts no messages. It needs a quorum: start its nodes."}
      - alert: QuorateMetaGroupWithoutLeader
        expr: max(quorate_meta_has_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Apps, nodes and shards cannot be changed. The meta group needs a quorum: start the nodes that are down."}
      - alert: QuorateShardLacksReplica
        expr: sum by (shard) (quorate_shard_votes) < max by (shard) (quorate_shard_voters)
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "Shard {{ $labels.shard }} has too few replicas. Run quorate doctor."}
      - alert: QuorateShardSealed
        expr: quorate_shard_sealed == 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The split or merge of shard {{ $labels.shard }} is waiting for a quorum of its nodes, or for the meta group."}
      - alert: QuorateReplicaDiffers
        expr: quorate_shard_out_of_service == 1
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "The replica of shard {{ $labels.shard }} on {{ $labels.instance }} has diverged. See quorate cluster status."}
      - alert: QuorateDataPutAside
        expr: quorate_stores_put_aside > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has moved corrupted or outdated data aside. Check its disk."}
      - alert: QuorateFilesLost
        expr: quorate_files_lost > 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "No node has some uploaded files. The log of {{ $labels.instance }} names them."}
      - alert: QuorateDiskTooSlowToLead
        expr: quorate_disk_slow == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has a much slower disk than the other nodes, and avoids leading. Check the disk and its I/O limits."}
      - alert: QuorateDiskFull
        expr: quorate_disk_full == 1
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has a full disk and refuses writes. Free some space."}
      - alert: QuorateDiskFills
        expr: quorate_disk_free_bytes / quorate_disk_size_bytes < 0.15
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The disk of {{ $labels.instance }} is over 85 % full. Free some space, or add a node."}
      - alert: QuorateMemoryFull
        expr: quorate_memory_full == 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} is near its memory limit and refuses sign-ins. Add nodes, or raise the limit."}
      - alert: QuorateMemoryFills
        expr: quorate_memory_used_bytes / (quorate_memory_threshold_bytes > 0) > 0.85
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has little memory left for more sessions. Add nodes, or raise its limit."}
      - alert: QuorateThumbnailsSkipped
        expr: increase(quorate_thumbnails_skipped_total[1h]) > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has too little memory for the thumbnails of some images. Raise its limit to 1 GiB."}
      - alert: QuorateSendsSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(quorate_command_duration_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The p99 latency of commands is above 0.5 s. quorate doctor says whether a disk is slow."}
      - alert: QuorateShedsLoad
        expr: sum by (app) (rate(quorate_shed_requests_total[2m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Overloaded nodes refuse or delay requests of the app {{ $labels.app }}. Add nodes, or lower its rate limits."}
      - alert: QuorateCertificateEnds
        expr: quorate_certificate_end_seconds - time() < 7 * 86400
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A certificate of {{ $labels.instance }} expires within a week."}
      - alert: QuorateCertificateNotRenewed
        expr: max(quorate_acme_failing_domains) > 0
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "Orders for a public certificate keep failing. quorate cert acme status says why."}
      - alert: QuorateBackupLate
        expr: time() - quorate_backup_last_seconds > 2 * quorate_backup_every_seconds
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has missed a scheduled backup. quorate doctor says why."}
      - alert: QuorateShardTimeAhead
        expr: max by (shard) (quorate_shard_time_ahead_seconds) > 10
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "Shard {{ $labels.shard }} is dated in the future, so its timers are late. quorate doctor says what to do."}
      - alert: QuorateEventsLate
        expr: sum(quorate_outlets_late) + sum(quorate_outlets_letters) > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "An app's webhook or push service is not accepting events, or there are dead letters."}
      - alert: QuorateClassHooksFailing
        expr: sum(rate(quorate_class_hooks_failed_total[5m])) > 0 or sum(increase(quorate_class_hooks_letters_total[1h])) > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "An app's LeanEngine is not accepting the events for its after-hooks. See quorate app dead-letters list."}
      - alert: QuoratePushDropped
        expr: rate(quorate_push_notices_total{outcome=~"credentials refused|quota used up"}[15m]) > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A push service is dropping notifications: its credentials are refused, or its quota is used up."}
