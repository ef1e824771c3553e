# Scrapes three nodes. Scrape each node directly, because a load balancer would route every scrape to a different node.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [rules.yml]

scrape_configs:
  - job_name: approvals
    static_configs:
      - targets: ["10.0.0.11:8080", "10.0.0.12:8080", "10.0.0.13:8080"]

  # The blackbox exporter reports when the certificates of these targets expire. It needs these modules:
  #
  #   tls: { prober: tcp, tcp: { tls: true } }
  #   tls_node:
  #     prober: tcp
  #     tcp: { tls: true, tls_config: { insecure_skip_verify: true, cert_file: node.crt, key_file: node.key } }
  #
  # Nodes require a client certificate from their CA. Their certificates contain no hostname, so the exporter cannot verify them.
  # Anyone with node.key can join the cluster, so protect it as you do on the nodes.
  - job_name: approvals-certificates
    metrics_path: /probe
    # Prometheus treats a sample as stale after 5 minutes.
    scrape_interval: 2m
    static_configs:
      # To check the public certificate too, enter the host of PublicUrl and uncomment these lines.
      # - targets: ["approvals.example.com:443"]
      #   labels: { __param_module: tls }
      - targets: ["10.0.0.11:4053", "10.0.0.12:4053", "10.0.0.13:4053"]
        labels: { __param_module: tls_node }
    relabel_configs:
      - { source_labels: [__address__], target_label: __param_target }
      - { source_labels: [__param_target], target_label: instance }
      - { target_label: __address__, replacement: "127.0.0.1:9115" }
