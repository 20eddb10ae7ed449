// Package cmd_test checks the structure of the repository: the direction of
// imports, which package may use which library, and the links of the docs.
package cmd_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const module = "github.com/quorate/quorate/"

// layers gives each package its layer. A package may import only packages of
// lower layers, so two packages of one layer never know each other.
var layers = map[string]int{
	"bench":                                     22,
	"bench/internal/chatload":                   22,
	"bench/internal/reconnect":                  22,
	"bench/internal/scrape":                     1,
	"bench/lean":                                8,
	"bench/lossy":                               22,
	"client":                                    7,
	"clock":                                     1,
	"cluster":                                   6,
	"cmd/examplebot":                            23,
	"cmd/quorate":                               23,
	"e2e":                                       23,
	"e2e/clients":                               23,
	"e2e/containers":                            23,
	"e2e/nemesis":                               23,
	"e2e/scale":                                 23,
	"e2e/sim":                                   23,
	"e2e/sim/check":                             8,
	"e2e/sim/history":                           7,
	"e2e/sim/inspect":                           22,
	"e2e/sim/load":                              22,
	"e2e/sim/mutants":                           23,
	"e2e/sim/overlay":                           2,
	"e2e/sim/run":                               23,
	"golden":                                    1,
	"histogram":                                 1,
	"internal/aliasgen":                         0,
	"internal/alpn":                             0,
	"internal/apijson":                          3,
	"internal/appsettings":                      9,
	"internal/appsettings/settingstest":         10,
	"internal/backoff":                          1,
	"internal/bom":                              0,
	"internal/chunk":                            3,
	"internal/clientgen":                        3,
	"internal/clientgen/offline":                2,
	"internal/constraint":                       9,
	"internal/emoji":                            0,
	"internal/eventsink":                        6,
	"internal/erased":                           5,
	"internal/exectest":                         0,
	"internal/failfast":                         3,
	"internal/filecheck":                        0,
	"internal/fileowner":                        0,
	"internal/fileurl":                          0,
	"internal/importer":                         16,
	"internal/importer/archive":                 2,
	"internal/importer/export":                  17,
	"internal/importer/format":                  3,
	"internal/importer/leancloud":               2,
	"internal/importer/leancloud/source":        3,
	"internal/importer/leancloud/versions":      1,
	"internal/importer/leancloud/withheld":      1,
	"internal/importer/loader":                  14,
	"internal/importer/merge":                   12,
	"internal/importer/download":                3,
	"internal/importer/native":                  5,
	"internal/importer/plan":                    15,
	"internal/importer/spool":                   3,
	"internal/importer/reader":                  4,
	"internal/importer/sendbird":                6,
	"internal/importer/slack":                   6,
	"internal/importer/stream":                  6,
	"internal/importer/tencent":                 6,
	"internal/importer/translate":               5,
	"internal/importer/translate/translatetest": 5,
	"internal/importer/undo":                    13,
	"internal/keyedsem":                         0,
	"internal/kubernetes":                       0,
	"internal/listpage":                         3,
	"internal/loss":                             1,
	"internal/mailer":                           1,
	"internal/mailer/mailertest":                1,
	"internal/memlimit":                         0,
	"internal/netprefix":                        0,
	"internal/objectacl":                        0,
	"internal/oidc":                             2,
	"internal/oidc/oidctest":                    0,
	"internal/carotation":                       4,
	"internal/operatorkey":                      1,
	"internal/optional":                         0,
	"internal/oslimit":                          1,
	"internal/passphrase":                       2,
	"internal/peopleevent":                      3,
	"internal/plural":                           1,
	"internal/portable":                         1,
	"internal/protocol":                         8,
	"internal/quorum":                           3,
	"internal/record":                           1,
	"internal/release":                          1,
	"internal/sbom":                             2,
	"internal/scatter":                          7,
	"internal/sessionname":                      0,
	"internal/smallfile":                        3,
	"internal/properties":                       1,
	"internal/sso":                              3,
	"internal/tagged":                           2,
	"internal/tasks":                            1,
	"internal/testsize":                         0,
	"internal/throttle":                         1,
	"internal/tokencache":                       0,
	"internal/tracing":                          6,
	"internal/tracing/otlp":                     7,
	"internal/truncate":                         1,
	"internal/usercontent":                      3,
	"internal/wechat":                           2,
	"internal/wechat/wechattest":                1,
	"mutant":                                    1,
	"node":                                      21,
	"node/api":                                  16,
	"node/ask":                                  8,
	"node/auth":                                 7,
	"node/backup":                               13,
	"node/budget":                               2,
	"node/chat":                                 11,
	"node/classes":                              12,
	"node/columns":                              7,
	"node/data":                                 11,
	"node/data/datatest":                        12,
	"node/files":                                12,
	"node/files/playtime":                       1,
	"node/files/s3test":                         1,
	"node/files/ststest":                        1,
	"node/files/thumbnail":                      1,
	"node/gate":                                 6,
	"node/holding":                              7,
	"node/hooks":                                13,
	"node/identity":                             7,
	"node/internal/admin":                       20,
	"node/internal/admin/adminapi":              15,
	"node/internal/admin/appdelete":             16,
	"node/internal/admin/appupgrade":            15,
	"node/internal/admin/audit":                 9,
	"node/internal/admin/backups":               16,
	"node/internal/admin/cleanup":               17,
	"node/internal/admin/doctor":                18,
	"node/internal/admin/erasure":               16,
	"node/internal/admin/export":                17,
	"node/internal/admin/rotation":              9,
	"node/internal/admin/health":                17,
	"node/internal/admin/monitor":               16,
	"node/internal/delivery":                    9,
	"node/internal/delivery/fanout":             9,
	"node/internal/delivery/pushes":             17,
	"node/internal/delivery/webhook":            12,
	"node/internal/delivery/webhookdoc":         0,
	"node/internal/leancloud/cql":               6,
	"node/internal/router/joinrule":             10,
	"node/internal/leancloud/mailpage":          1,
	"node/internal/leancloud/passwordcost":      0,
	"node/internal/leancloud/pcre":              1,
	"node/internal/leancloud/screening":         10,
	"node/internal/listeners":                   17,
	"node/internal/listeners/acme":              16,
	"node/internal/listeners/certs":             5,
	"node/internal/listeners/certs/certstest":   4,
	"node/internal/listeners/edges":             13,
	"node/internal/listeners/edgescope":         3,
	"node/internal/listeners/handover":          3,
	"node/internal/listeners/httpfront":         16,
	"node/internal/listeners/httpjson":          3,
	"node/internal/listeners/proxy":             1,
	"node/internal/listeners/tunnel":            18,
	"node/internal/listeners/webtransport":      4,
	"node/internal/meta/apps":                   10,
	"node/internal/meta/clustertime":            9,
	"node/internal/meta/connectivity":           16,
	"node/internal/meta/membership":             9,
	"node/internal/meta/startup":                3,
	"node/internal/requests/attachments":        13,
	"node/internal/requests/batch":              4,
	"node/internal/requests/forward":            11,
	"node/internal/requests/frontend":           10,
	"node/internal/requests/interceptors":       14,
	"node/internal/requests/mediatype":          1,
	"node/internal/requests/operations":         15,
	"node/internal/requests/scheduled":          15,
	"node/internal/requests/finder":             11,
	"node/internal/requests/search":             12,
	"node/internal/requests/pushtoken":          15,
	"node/internal/requests/serverapi":          17,
	"node/internal/router/cursors":              9,
	"node/internal/router/peer":                 8,
	"node/internal/router/propose":              8,
	"node/internal/router/query":                8,
	"node/internal/router/shardclient":          12,
	"node/internal/sessions":                    17,
	"node/internal/sessions/admission":          3,
	"node/internal/sessions/idp":                10,
	"node/internal/sessions/limits":             13,
	"node/internal/sessions/presence":           16,
	"node/internal/sessions/pacer":              4,
	"node/internal/sessions/sendqueue":          0,
	"node/internal/sessions/transient":          16,
	"node/internal/sessions/userban":            9,
	"node/internal/shards/disk":                 9,
	"node/internal/shards/filestore":            16,
	"node/internal/shards/memberreplay":         16,
	"node/internal/shards/objectstore":          1,
	"node/internal/shards/rebalance":            18,
	"node/internal/shards/reclaim":              16,
	"node/internal/shards/recovery":             9,
	"node/internal/shards/replicas":             15,
	"node/internal/shards/retention":            16,
	"node/internal/shards/scrub":                18,
	"node/internal/shards/storecheck":           9,
	"node/lean/leandoc":                         6,
	"node/lean/leanmessage":                     11,
	"node/lean/leanrest":                        14,
	"node/lean/leansign":                        7,
	"node/lean/where":                           6,
	"node/leanrest":                             15,
	"node/metrics":                              2,
	"node/moderation":                           12,
	"node/native":                               16,
	"node/offline":                              14,
	"node/people":                               13,
	"node/push":                                 14,
	"node/push/announcement":                    12,
	"node/push/service":                         2,
	"node/push/service/servicetest":             1,
	"node/ratelimit":                            1,
	"node/route":                                7,
	"node/session":                              10,
	"node/tail":                                 7,
	"node/upstream":                             2,
	"node/words":                                3,
	"outbound":                                  1,
	"raftlog":                                   2,
	"raftnet":                                   3,
	"shard":                                     6,
	"shard/document":                            4,
	"shard/jsonop":                              1,
	"shard/kernel":                              3,
	"shard/outlet":                              4,
	"shard/state":                               5,
	"shard/state/statetest":                     6,
	"textfile":                                  1,
	"transport":                                 3,
	"transport/mux":                             6,
	"virtual":                                   1,
	"web":                                       8,
	"web/console":                               1,
	"wire":                                      2,
	"wire/bin":                                  1,
	"wire/jsontext":                             1,
	"wire/leanpb":                               1,
	"wire/pb":                                   1,
}

// importers lists the packages that may use a third-party library. The fewer
// there are, the cheaper it is to replace.
var importers = map[string][]string{
	"github.com/hashicorp/raft":         {"raftlog", "raftnet", "shard", "cluster", "node/offline"},
	"github.com/hashicorp/raft-boltdb":  {"cluster"},
	"github.com/cockroachdb/pebble":     {"raftlog", "cluster", "shard", "shard/kernel", "shard/state", "shard/state/statetest", "node", "node/internal/admin/audit", "node/internal/meta/clustertime", "internal/smallfile", "node/internal/shards/disk", "node/internal/admin/doctor", "node/files", "node/identity", "node/internal/meta/membership", "node/internal/shards/recovery", "node/internal/shards/storecheck", "node/offline", "node/holding", "node/backup"},
	"github.com/hashicorp/memberlist":   {"cluster"},
	"github.com/quic-go/quic-go":        {"transport", "node/internal/listeners/webtransport"},
	"github.com/quic-go/webtransport":   {"node/internal/listeners/webtransport"},
	"github.com/gorilla/websocket":      {"transport"},
	"github.com/golang-jwt/jwt":         {"node/auth", "client", "node/push/service", "node/push/service/servicetest"},
	"github.com/go-jose/go-jose":        {"internal/oidc"},
	"github.com/alecthomas/kong":        {"cmd/quorate"},
	"github.com/prometheus":             {"node/metrics"},
	"github.com/BurntSushi/toml":        {"cmd/quorate"},
	"github.com/wneessen/go-mail":       {"internal/mailer"},
	"go.opentelemetry.io":               {"internal/tracing/otlp"},
	"github.com/pires/go-proxyproto":    {"node/internal/listeners/proxy"},
	"github.com/emersion":               {"internal/mailer/mailertest"},
	"github.com/google/btree":           {"node/columns", "shard/kernel"},
	"go.mongodb.org/mongo-driver":       {"internal/importer/leancloud/source"},
	"golang.org/x/crypto":               {"node/people", "node/internal/listeners/acme"},
	"github.com/minio/minio-go":         {"node/internal/shards/objectstore", "node/files/s3test"},
	"github.com/klauspost/compress":     {"node/backup"},
	"golang.org/x/image":                {"node/files/thumbnail"},
	"golang.org/x/text":                 {"textfile", "node/internal/requests/search", "node/words", "internal/importer/leancloud/source", "internal/importer/slack"},
	"github.com/kyokomi/emoji":          {"internal/importer/translate"},
	"golang.org/x/net":                  {"node/push/service/servicetest", "node/internal/listeners/acme"},
	"golang.org/x/sys":                  {"bench/lossy"},
	"github.com/anishathalye/porcupine": {"e2e/sim/check"},
}

func TestLayers(t *testing.T) {
	for pkg, files := range packages(t) {
		layer, ok := layers[pkg]
		if !ok {
			t.Errorf("%s has no layer: add it to layers in cmd/layers_test.go", pkg)
		}
		for _, f := range files {
			for _, imp := range f.Imports {
				below, ours := strings.CutPrefix(strings.Trim(imp.Path.Value, `"`), module)
				if ours && layers[below] >= layer {
					t.Errorf("%s, in layer %d, imports %s, in layer %d", pkg, layer, below, layers[below])
				}
			}
		}
	}
}

func TestLibraryImporters(t *testing.T) {
	for pkg, files := range packages(t) {
		for _, f := range files {
			for _, imp := range f.Imports {
				library, allowed := importersOf(strings.Trim(imp.Path.Value, `"`))
				if library != "" && !slices.Contains(allowed, pkg) {
					t.Errorf("%s imports %s, which is for %v", pkg, library, allowed)
				}
			}
		}
	}
}

// importersOf finds the library of an import by the longest prefix, so that a
// module inside another one's path can have its own importers.
func importersOf(path string) (library string, allowed []string) {
	for name, packages := range importers {
		if strings.HasPrefix(path, name) && len(name) > len(library) {
			library, allowed = name, packages
		}
	}
	return library, allowed
}

func TestOnePackageComment(t *testing.T) {
	for pkg, files := range packages(t) {
		comments := 0
		for _, f := range files {
			if f.Doc != nil {
				comments++
			}
		}
		if comments != 1 {
			t.Errorf("%s has %d package comments, want 1", pkg, comments)
		}
	}
}

// packages parses the module's own packages, by their path below the module. It
// reads the files itself, and does not ask go list, so that go test knows what
// the result depends on and never serves a stale one from its cache.
func packages(t *testing.T) map[string][]*ast.File {
	t.Helper()
	packages := map[string][]*ast.File{}
	err := filepath.WalkDir("..", func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (d.Name() == "testdata" || d.Name() == "node_modules" || strings.HasPrefix(d.Name(), ".git") || anotherModule(path)) {
			return filepath.SkipDir
		}
		if filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return nil
		}
		f, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments)
		if err != nil {
			return err
		}
		rel, err := filepath.Rel("..", filepath.Dir(path))
		if err != nil || ast.IsGenerated(f) {
			return err
		}
		pkg := filepath.ToSlash(rel)
		packages[pkg] = append(packages[pkg], f)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return packages
}

// anotherModule tells whether a directory is the root of a module inside this
// one, which has its own layers.
func anotherModule(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "go.mod"))
	return err == nil && dir != ".."
}
