//go:build e2e

package containers_test

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"os/exec"
	"strings"

	"go.yaml.in/yaml/v3"
)

const chart = "../../deploy/helm/quorate"

// object has the fields of Kubernetes objects that decide what a container runs.
type object struct {
	Kind     string
	Metadata struct{ Name string }
	Data     map[string]string
	Spec     struct {
		ServiceName string `yaml:"serviceName"`
		Template    struct {
			Spec struct{ Containers []containerTemplate }
		}
	}
}

type containerTemplate struct {
	Args []string
	Env  []struct {
		Name, Value string
		From        map[string]map[string]string `yaml:"valueFrom"`
	}
	Ports     []map[string]string
	Mounts    []map[string]string `yaml:"volumeMounts"`
	Startup   probe               `yaml:"startupProbe"`
	Liveness  probe               `yaml:"livenessProbe"`
	Readiness probe               `yaml:"readinessProbe"`
	Lifecycle struct {
		PreStop probe `yaml:"preStop"`
	}
}

type probe struct {
	Get struct{ Path, Port string } `yaml:"httpGet"`
}

// release is an installed chart.
type release struct {
	*sandbox

	objects map[string]object // by kind/name
}

// upgrade renders the chart. The Secret stays, as it does when Helm can look it up.
func (r *release) upgrade(values string) {
	text, err := output(exec.Command("helm", "template", "quorate", chart, "--kube-version", "1.30.0",
		"--set", "image.repository=quorate,edge.removeAfter=20s,"+values))
	r.check(err)
	for document := range strings.SplitSeq(text, "\n---\n") {
		var o object
		r.check(yaml.Unmarshal([]byte(document), &o))
		if id := o.Kind + "/" + o.Metadata.Name; r.objects[id].Kind != "Secret" {
			r.objects[id] = o
		}
	}
}

func (r *release) storage(ordinal int) *container {
	return r.start(r.pod(r.objects["StatefulSet/quorate-storage"], ordinal, fmt.Sprint("zone-", ordinal%3)))
}

func (r *release) edge(suffix string) *container {
	return r.start(r.pod(r.objects["Deployment/quorate-edge"], suffix, "zone-0"))
}

// pod resolves a template as the kubelet does.
func (r *release) pod(owner object, suffix any, zone string) spec {
	template := owner.Spec.Template.Spec.Containers[0]
	sp := spec{name: fmt.Sprint(owner.Metadata.Name, "-", suffix), args: template.Args, mount: template.Mounts[0]["mountPath"]}
	if service, ok := r.objects["Service/"+owner.Spec.ServiceName]; ok {
		sp.host = sp.name + "." + service.Metadata.Name
	}
	data := func(kind string, ref map[string]string) string {
		return r.objects[kind+"/"+ref["name"]].Data[ref["key"]]
	}
	fields := map[string]string{"metadata.name": sp.name, "status.podIP": podIP, "metadata.labels['topology.kubernetes.io/zone']": zone}
	var earlier []string
	for _, v := range template.Env {
		secret, err := base64.StdEncoding.DecodeString(data("Secret", v.From["secretKeyRef"]))
		r.check(err)
		value := cmp.Or(strings.NewReplacer(earlier...).Replace(v.Value), string(secret), data("ConfigMap", v.From["configMapKeyRef"]), fields[v.From["fieldRef"]["fieldPath"]])
		if value == "" || strings.Contains(value, "$(") {
			r.t.Fatalf("%s of %s is %q", v.Name, sp.name, value)
		}
		earlier, sp.env = append(earlier, "$("+v.Name+")", value), append(sp.env, v.Name+"="+value)
	}
	ports := map[string]string{}
	for _, port := range template.Ports {
		ports[port["name"]] = port["containerPort"]
	}
	for _, p := range []probe{template.Startup, template.Liveness, template.Readiness} {
		sp.probes = append(sp.probes, ports[p.Get.Port]+p.Get.Path)
	}
	sp.preStop = ports[template.Lifecycle.PreStop.Get.Port] + template.Lifecycle.PreStop.Get.Path
	return sp
}
