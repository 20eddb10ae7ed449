package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Policy controls the cluster's automatic maintenance. Operators change it through cluster settings.
type Policy struct {
	Balance       bool          // spread replicas and leaders evenly, and split shards when nodes join
	LostAfter     time.Duration // rebuild a node's replicas elsewhere after this much downtime; 0: never
	ScrubEvery    time.Duration // how often all data is read back and the replicas are compared; 0: never
	SplitMiB      uint64        // split a shard larger than this; 0: never
	SplitCommands uint64        // split a shard with more commands per second than this; 0: never
	SplitBusy     uint64        // split a shard that spends more than this percentage of time in apply; 0: never
	Replicas      int           // replicas per shard, if there are enough nodes: 3 or 5
}

// PolicySetting is a cluster setting that operators can change.
type PolicySetting struct {
	Name  string `json:"name"`
	Value string `json:"value"`
	Help  string `json:"help"`

	into any // pointer to the variable that receives the parsed value
}

const settingBalance = "balance"

// settings returns all policy settings with their default values. If p has a field for a setting, [PolicySetting.read]
// stores the parsed value in that field.
func (p *Policy) settings() []PolicySetting {
	return []PolicySetting{
		{settingBalance, "on", "Keep replicas and leaders evenly spread, and split shards when nodes join.", &p.Balance},
		{SettingEdgesDomains, "", "The ACME names whose certificates an edge without keys gets besides its own, such as that of a load balancer.", new([]string)},
		{SettingEdgesKeys, "on", "Edge nodes have the apps' keys and run the sessions. If off, they pass their clients on to the storage nodes.", new(bool)},
		{SettingEdgesOperator, "on", "Edge nodes serve the operator app, and those with keys know its master key. Turn it off if your users are in other apps.", new(bool)},
		{"lost.after", "10m", "Replace the replicas of a node that has been down this long. 0: never.", &p.LostAfter},
		{SettingReplicas, strconv.Itoa(DefaultReplicas), "The number of replicas of each shard and uploaded file: 3 tolerate one failure, and 5 tolerate two.", &p.Replicas},
		{"scrub.every", "168h", "Read all data back and compare the replicas at this interval. 0: never.", &p.ScrubEvery},
		{"split.mib", "32768", "Split a shard that is larger than this many MiB. 0: never.", &p.SplitMiB},
		{"split.commands", "50000", "Split a shard that handles more commands per second than this, over a minute. 0: never.", &p.SplitCommands},
		{"split.busy", "70", "Split a shard that spends more than this percentage of a minute applying commands. 0: never.", &p.SplitBusy},
		{SettingUpgradeHold, "off", "Keep the format level, so that an upgrade can be rolled back. Features of later levels wait until it is off.", new(bool)},
	}
}

// PolicyOf returns a cluster's policy, and all policy settings with their effective values.
func PolicyOf(t *Table) (Policy, []PolicySetting) {
	var p Policy
	all := p.settings()
	for i, s := range all {
		if value := t.Setting(s.Name); s.read(value) == nil {
			all[i].Value = value
		} else {
			_ = s.read(s.Value) // the default
		}
	}
	return p, all
}

// CheckPolicy validates a setting's name and value. An empty value means the default.
func CheckPolicy(name, value string) error {
	var names []string
	for _, s := range new(Policy).settings() {
		if s.Name == name {
			return s.read(cmp.Or(value, s.Value))
		}
		names = append(names, s.Name)
	}
	return fmt.Errorf("%q is not a cluster setting: the settings are %s", name, strings.Join(names, ", "))
}

// read parses a value of the setting, and stores it through s.into.
func (s PolicySetting) read(value string) (err error) {
	switch into := s.into.(type) {
	case *bool:
		if *into = value == "on"; !*into && value != "off" {
			return fmt.Errorf("%s is %q, expected on or off", s.Name, value)
		}
	case *time.Duration:
		if *into, err = time.ParseDuration(value); err != nil || *into != 0 && *into < time.Second {
			return fmt.Errorf("%s is %q, expected a duration such as %s, or 0", s.Name, value, s.Value)
		}
	case *int: // the replica count; more than maxMetaVoters would not help, because the metadata tolerates only two failures
		if *into, err = strconv.Atoi(value); err != nil || !slices.Contains([]int{DefaultReplicas, maxMetaVoters}, *into) {
			return fmt.Errorf("%s is %q, expected %d or %d", s.Name, value, DefaultReplicas, maxMetaVoters)
		}
	case *[]string:
		if *into, err = parseDomains(value); err != nil {
			return fmt.Errorf("%s is a list with commas: %w", s.Name, err)
		}
	case *uint64:
		if *into, err = strconv.ParseUint(value, 10, 32); err != nil {
			return fmt.Errorf("%s is %q, expected a whole number such as %s", s.Name, value, s.Value)
		}
	}
	return nil
}
