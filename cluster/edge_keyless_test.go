package cluster

import (
	"bytes"
	"strings"
	"testing"

	"github.com/quorate/quorate/wire"
)

func TestKeylessEdgeGetsOnlyItsOwnCertificates(t *testing.T) {
	table, names := testTable(t, 3), []string{"own.test", "shared.test", "named.test", "other.test"}
	apply := func(commands ...Command) {
		for _, c := range commands {
			var result Result
			if table, result = table.apply(table.Index()+1, c); result.Err() != nil {
				t.Fatalf("%+v: %v", c, result.Err())
			}
		}
	}
	apply(ConfigureACME{Account: testAccount, Add: names}, setting(SettingEdgesDomains, "Shared.test, unused.test"))
	for _, name := range names {
		apply(RecordOrder{Directory: testAccount.Directory, Domain: Domain{
			Name: name, Certificate: DomainCertificate{Pair: Secret("pair of " + name), Ends: 1}, Order: DomainOrder{Response: Secret("response of " + name)},
		}})
	}
	for id, scope := range map[wire.NodeID]*EdgeScope{"plain": nil, "scoped": {Domains: []string{"named.test"}}} {
		apply(Invite{Ticket: Ticket{Hash: string(id), Edge: true, Scope: scope}},
			Join{Hash: string(id), Store: "01", Node: Node{ID: id, Addresses: Addresses{HTTP: "OWN.test:443"}, FormatMax: FormatLevel}},
			AnnounceEdge{Node: id, Addresses: Addresses{HTTP: "other.test:443"}, FormatMax: FormatLevel}) // a thief's claim
	}
	for _, row := range []struct {
		keys string
		edge wire.NodeID
		want string
	}{
		{"on", "plain", "own.test shared.test named.test other.test"},
		{"on", "scoped", "named.test"},
		{"off", "plain", "own.test shared.test"},
		{"off", "scoped", "named.test"},
	} {
		apply(setting(SettingEdgesKeys, row.keys))
		view, err := table.EncodeFor(row.edge)
		mirror := NewMirror()
		if err != nil || mirror.Install(view) != nil {
			t.Fatalf("%+v: %s, %v", row, view, err)
		}
		for _, name := range names {
			if has := bytes.Contains(view, []byte(" of "+name)); has != strings.Contains(row.want, name) {
				t.Errorf("%+v: it has secrets of %s: %t", row, name, has)
			}
		}
		keyless, own := row.keys == "off" || row.edge == "scoped", mirror.Table()
		if own.Keyless(row.edge) != keyless || len(own.Apps()) == 0 != keyless {
			t.Errorf("%+v: it has the apps %v", row, own.Apps())
		}
		if e, _ := own.Edge("plain"); own.ClientAddresses(&e.Node).HTTP != "other.test:443" {
			t.Errorf("%+v: it does not know that another name has a certificate", row)
		}
	}
}

func TestNoNodeIsRepresentedByAnEdgeOfOtherApps(t *testing.T) {
	table := testTable(t, 3)
	apply := func(commands ...Command) {
		for _, c := range commands {
			var result Result
			if table, result = table.apply(table.Index()+1, c); result.Err() != nil {
				t.Fatalf("%+v: %v", c, result.Err())
			}
		}
	}
	issue := func(name string) {
		apply(ConfigureACME{Account: testAccount, Add: []string{name}},
			RecordOrder{Directory: testAccount.Directory, Domain: Domain{Name: name, Certificate: DomainCertificate{Pair: "pair", Ends: 1}}})
	}
	expect := func(want map[wire.NodeID]string) {
		t.Helper()
		for id, host := range want {
			if e, _ := table.Edge(id); table.ClientAddresses(&e.Node).HTTP != host+":443" {
				t.Errorf("the clients of %s get %s, want %s", id, table.ClientAddresses(&e.Node).HTTP, host)
			}
		}
	}
	for id, scope := range map[wire.NodeID]*EdgeScope{
		"all": nil, "a1": {Apps: []wire.AppID{"a"}}, "a2": {Apps: []wire.AppID{"a"}}, "b1": {Apps: []wire.AppID{"b"}, Domains: []string{"b.test"}},
	} {
		at := Addresses{HTTP: string(id) + ".test:443"}
		apply(Invite{Ticket: Ticket{Hash: string(id), Edge: true, Scope: scope}},
			Join{Hash: string(id), Store: "01", Node: Node{ID: id, Addresses: at, FormatMax: FormatLevel}},
			AnnounceEdge{Node: id, Addresses: at, FormatMax: FormatLevel})
	}
	issue("a1.test")
	expect(map[wire.NodeID]string{"a2": "a1.test", "b1": "b1.test", "all": "all.test"})
	issue("b.test")
	expect(map[wire.NodeID]string{"a2": "a1.test", "b1": "b.test", "all": "all.test"})
	issue("chat.test")
	expect(map[wire.NodeID]string{"a2": "a1.test", "b1": "b.test", "all": "chat.test"})
}

func TestEdgeDomainsSettingWantsNames(t *testing.T) {
	for value, valid := range map[string]bool{"": true, "a.test": true, "a.test, B.test": true, "off": false, "a.test,": false, "*.a.test": false, "a.test:443": false} {
		if err := CheckPolicy(SettingEdgesDomains, value); (err == nil) != valid {
			t.Errorf("%q: %v", value, err)
		}
	}
}

func TestScopeCovers(t *testing.T) {
	a, ab, domains := &EdgeScope{Apps: []wire.AppID{"a"}}, &EdgeScope{Apps: []wire.AppID{"a", "b"}}, &EdgeScope{Domains: []string{"a.test"}}
	for _, row := range []struct {
		wide, narrow *EdgeScope
		want         bool
	}{{nil, a, true}, {domains, nil, true}, {ab, a, true}, {a, a, true}, {a, ab, false}, {ab, nil, false}, {ab, domains, false}} {
		if got := row.wide.Covers(row.narrow); got != row.want {
			t.Errorf("%+v covers %+v: %t", row.wide, row.narrow, got)
		}
	}
}
