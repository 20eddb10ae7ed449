# No federation, ACME, STUN, TLS or traffic shaper. The ports are those of ejabberd.go.
hosts: [localhost]
fqdn: localhost
loglevel: warning
acme: {auto: false}
s2s_access: none
listen: [{port: 27222, ip: 127.0.0.1, module: ejabberd_c2s, backlog: 1024}]
sql_type: pgsql
sql_server: 127.0.0.1
sql_port: 27432
sql_database: postgres
sql_username: postgres
sql_pool_size: 10
auth_method: sql
default_db: sql
cache_size: 100000 # the default, 1000, is less than the number of users
modules:
  mod_mam: {db_type: sql, default: always, assume_mam_usage: true}
  mod_blocking: {}
  mod_carboncopy: {}
  mod_disco: {}
  mod_offline: {}
  mod_ping: {}
  mod_privacy: {}
  mod_roster: {}
  mod_stream_mgmt: {}
