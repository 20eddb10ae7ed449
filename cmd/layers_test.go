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
	"bench":                           22,
	"bench/internal/chatload":         22,
	"bench/internal/reconnect":        22,
	"bench/lean":                      8,
	"bench/lossy":                     22,
	"client":                          7,
	"clock":                           1,
	"cluster":                         6,
	"cmd/examplebot":                  23,
	"cmd/internal/plural":             1,
	"cmd/leancloud":                   2,
	"cmd/leancloud/bring":             14,
	"cmd/leancloud/internal/versions": 1,
	"cmd/leancloud/internal/withheld": 1,
	"cmd/leancloud/source":            3,
	"cmd/quorate":                     23,
	"e2e":                             23,
	"e2e/clients":                     23,
	"e2e/containers":                  23,
	"e2e/nemesis":                     23,
	"e2e/scale":                       23,
	"e2e/sim":                         23,
	"e2e/sim/check":                   8,
	"e2e/sim/history":                 7,
	"e2e/sim/inspect":                 22,
	"e2e/sim/load":                    22,
	"e2e/sim/mutants":                 23,
	"e2e/sim/overlay":                 2,
	"e2e/sim/run":                     23,
	"golden":                          1,
	"histogram":                       1,
	"internal/backoff":                1,
	"internal/alpn":                   0,
	"internal/bom":                    0,
	"internal/clientgen":              3,
	"internal/exectest":               0,
	"internal/failfast":               3,
	"internal/filecheck":              0,
	"internal/fileowner":              0,
	"internal/fileurl":                0,
	"internal/portable":               1,
	"internal/loss":                   1,
	"internal/netprefix":              0,
	"internal/objectacl":              0,
	"internal/operatorkey":            1,
	"internal/optional":               0,
	"internal/peopleevent":            3,
	"internal/record":                 1,
	"internal/release":                1,
	"internal/sessionname":            0,
	"internal/testsize":               0,
	"internal/throttle":               1,
	"internal/tracing":                6,
	"internal/tracing/otlp":           7,
	"internal/truncate":               1,
	"mutant":                          1,
	"node":                            21,
	"node/api":                        14,
	"node/ask":                        8,
	"node/auth":                       7,
	"node/backup":                     12,
	"node/budget":                     2,
	"node/chat":                       10,
	"node/classes":                    11,
	"node/columns":                    7,
	"node/data":                       10,
	"node/data/datatest":              11,
	"node/door":                       9,
	"node/events":                     8,
	"node/files":                      11,
	"node/files/playtime":             1,
	"node/files/s3test":               1,
	"node/files/thumbnail":            1,
	"node/gate":                       6,
	"node/holding":                    7,
	"node/hooks":                      10,
	"node/identity":                   7,
	"node/intake":                     13,
	"node/internal/acme":              14,
	"node/internal/activity":          14,
	"node/internal/admin":             20,
	"node/internal/adminapi":          13,
	"node/internal/admission":         3,
	"node/internal/appdelete":         16,
	"node/internal/apps":              10,
	"node/internal/attachments":       12,
	"node/internal/audit":             7,
	"node/internal/backups":           16,
	"node/internal/capability":        9,
	"node/internal/certs":             4,
	"node/internal/certs/certstest":   4,
	"node/internal/cql":               6,
	"node/internal/cursors":           9,
	"node/internal/constraint":        9,
	"node/internal/disk":              9,
	"node/internal/divergence":        17,
	"node/internal/doctor":            17,
	"node/internal/edges":             12,
	"node/internal/edgescope":         3,
	"node/internal/erasure":           16,
	"node/internal/evidence":          15,
	"node/internal/export":            17,
	"node/internal/fairqueue":         3,
	"node/internal/fanout":            9,
	"node/internal/filestore":         16,
	"node/internal/forward":           11,
	"node/internal/clustertime":       5,
	"node/internal/connectivity":      15,
	"node/internal/handover":          3,
	"node/internal/health":            16,
	"node/internal/hookqueue":         9,
	"node/internal/httpfront":         14,
	"node/internal/httpjson":          3,
	"node/internal/importedchats":     10,
	"node/internal/interceptors":      12,
	"node/internal/join":              9,
	"node/internal/keyedsem":          0,
	"node/internal/limits":            12,
	"node/internal/lookahead":         6,
	"node/internal/mailer":            1,
	"node/internal/mailer/mailertest": 1,
	"node/internal/mailpage":          1,
	"node/internal/mediatype":         1,
	"node/internal/memberreplay":      16,
	"node/internal/membership":        9,
	"node/internal/memlimit":          1,
	"node/internal/merge":             11,
	"node/internal/monitor":           16,
	"node/internal/objectstore":       1,
	"node/internal/operations":        13,
	"node/internal/oslimit":           1,
	"node/internal/passwordcost":      0,
	"node/internal/pcre":              1,
	"node/internal/peer":              8,
	"node/internal/peoplehook":        12,
	"node/internal/presence":          16,
	"node/internal/propose":           8,
	"node/internal/protocol":          8,
	"node/internal/proxy":             1,
	"node/internal/pushes":            17,
	"node/internal/query":             8,
	"node/internal/rebalance":         17,
	"node/internal/reclaim":           16,
	"node/internal/recovery":          9,
	"node/internal/replicas":          15,
	"node/internal/scheduled":         15,
	"node/internal/retention":         16,
	"node/internal/screening":         10,
	"node/internal/scrub":             16,
	"node/internal/search":            11,
	"node/internal/sendqueue":         0,
	"node/internal/serverapi":         15,
	"node/internal/sessions":          17,
	"node/internal/setup":             1,
	"node/internal/shardclient":       11,
	"node/internal/sinks":             18,
	"node/internal/smallfile":         3,
	"node/internal/startup":           3,
	"node/internal/storecheck":        9,
	"node/internal/tasks":             1,
	"node/internal/tokencache":        0,
	"node/internal/transient":         16,
	"node/internal/tunnel":            11,
	"node/internal/undo":              12,
	"node/internal/userban":           9,
	"node/internal/webhookdoc":        0,
	"node/internal/webtransport":      4,
	"node/internal/wechat":            2,
	"node/internal/wechat/wechattest": 1,
	"node/lean/leandoc":               6,
	"node/lean/leanmessage":           10,
	"node/lean/leanrest":              13,
	"node/lean/leansign":              7,
	"node/lean/where":                 6,
	"node/leandoc":                    7,
	"node/leanmessage":                11,
	"node/leanrest":                   14,
	"node/leansign":                   8,
	"node/metrics":                    2,
	"node/moderation":                 11,
	"node/native":                     14,
	"node/offline":                    13,
	"node/people":                     12,
	"node/push":                       12,
	"node/push/announcement":          11,
	"node/push/service":               2,
	"node/push/service/servicetest":   1,
	"node/ratelimit":                  1,
	"node/route":                      7,
	"node/session":                    9,
	"node/tail":                       7,
	"node/telling":                    7,
	"node/upstream":                   2,
	"node/where":                      7,
	"node/words":                      3,
	"outbound":                        1,
	"raftlog":                         2,
	"raftnet":                         3,
	"shard":                           6,
	"shard/document":                  4,
	"shard/jsonop":                    1,
	"shard/kernel":                    3,
	"shard/outlet":                    4,
	"shard/state":                     5,
	"shard/state/statetest":           6,
	"textfile":                        1,
	"transport":                       3,
	"transport/mux":                   6,
	"virtual":                         1,
	"web":                             8,
	"web/console":                     1,
	"wire":                            2,
	"wire/bin":                        1,
	"wire/jsontext":                   1,
	"wire/leanpb":                     1,
	"wire/pb":                         1,
}

// importers lists the packages that may use a third-party library. The fewer
// there are, the cheaper it is to replace.
var importers = map[string][]string{
	"github.com/hashicorp/raft":         {"raftlog", "raftnet", "shard", "cluster", "node/offline"},
	"github.com/hashicorp/raft-boltdb":  {"cluster"},
	"github.com/cockroachdb/pebble":     {"raftlog", "cluster", "shard", "shard/kernel", "shard/state", "shard/state/statetest", "node", "node/internal/audit", "node/internal/clustertime", "node/internal/smallfile", "node/internal/disk", "node/internal/doctor", "node/files", "node/identity", "node/internal/membership", "node/internal/recovery", "node/internal/storecheck", "node/offline", "node/holding", "node/backup"},
	"github.com/hashicorp/memberlist":   {"cluster"},
	"github.com/quic-go/quic-go":        {"transport", "node/internal/webtransport"},
	"github.com/quic-go/webtransport":   {"node/internal/webtransport"},
	"github.com/gorilla/websocket":      {"transport"},
	"github.com/golang-jwt/jwt":         {"node/auth", "client", "node/push/service", "node/push/service/servicetest"},
	"github.com/alecthomas/kong":        {"cmd/quorate"},
	"github.com/prometheus":             {"node/metrics"},
	"github.com/BurntSushi/toml":        {"cmd/quorate"},
	"github.com/wneessen/go-mail":       {"node/internal/mailer"},
	"go.opentelemetry.io":               {"internal/tracing/otlp"},
	"github.com/pires/go-proxyproto":    {"node/internal/proxy"},
	"github.com/emersion":               {"node/internal/mailer/mailertest"},
	"github.com/google/btree":           {"node/columns", "shard/kernel"},
	"go.mongodb.org/mongo-driver":       {"cmd/leancloud/source"},
	"golang.org/x/crypto":               {"node/people", "node/internal/acme"},
	"github.com/minio/minio-go":         {"node/internal/objectstore", "node/files/s3test"},
	"github.com/klauspost/compress":     {"node/backup"},
	"golang.org/x/image":                {"node/files/thumbnail"},
	"golang.org/x/text":                 {"textfile", "node/internal/search", "node/words", "cmd/leancloud/source"},
	"golang.org/x/net":                  {"node/push/service/servicetest", "node/internal/acme"},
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
