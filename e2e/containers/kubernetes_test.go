//go:build e2e

package containers_test

import (
	"crypto/rand"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/kubernetes"
)

// controlPlane is a real API server and controller manager, without a scheduler or a kubelet.
type controlPlane struct {
	*sandbox

	config, ca string // paths
}

func (s *sandbox) daemon(name, args string) {
	log, err := os.Create(filepath.Join(s.dir, name+".log"))
	s.check(err)
	defer log.Close()
	cmd := exec.Command(name, strings.Fields(args)...)
	cmd.Dir, cmd.Stderr = s.dir, log
	s.check(cmd.Start())
	s.t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		if text, _ := os.ReadFile(log.Name()); s.t.Failed() {
			s.t.Logf("the log of %s ends:\n%s", name, text[max(0, len(text)-2000):])
		}
	})
}

func startControlPlane(s *sandbox) *controlPlane {
	k := &controlPlane{sandbox: s, config: filepath.Join(s.dir, "kubeconfig"), ca: filepath.Join(s.dir, "certs", "apiserver.crt")}
	token := rand.Text()
	s.check(os.WriteFile(filepath.Join(s.dir, "tokens"), []byte(token+",admin,admin,system:masters\n"), 0o600))
	s.check(os.WriteFile(k.config, fmt.Appendf(nil, `{apiVersion: v1, kind: Config, current-context: test,
  clusters: [{name: test, cluster: {server: "https://127.0.0.1:6443", certificate-authority: %q}}],
  users: [{name: test, user: {token: %q}}], contexts: [{name: test, context: {cluster: test, user: test}}]}`, k.ca, token), 0o600))
	_, err := output(exec.Command("openssl", "genrsa", "-out", filepath.Join(s.dir, "accounts.key"), "2048"))
	s.check(err)
	s.daemon("etcd", `--data-dir etcd --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379
		--listen-peer-urls http://127.0.0.1:2380 --initial-advertise-peer-urls http://127.0.0.1:2380 --initial-cluster default=http://127.0.0.1:2380`)
	s.daemon("kube-apiserver", `--etcd-servers http://127.0.0.1:2379 --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --endpoint-reconciler-type none
		--cert-dir certs --token-auth-file tokens --authorization-mode RBAC --service-cluster-ip-range 10.96.0.0/24
		--service-account-issuer https://127.0.0.1:6443 --service-account-key-file accounts.key --service-account-signing-key-file accounts.key`)
	s.await("the API server", func() error { _, err := k.try("", "kubectl get --raw /readyz"); return err })
	s.daemon("kube-controller-manager", "--kubeconfig kubeconfig --secure-port 0 --leader-elect=false --controllers statefulset,deployment,replicaset,serviceaccount")
	return k
}

// try runs a command with some input. A warning counts as a failure: Pod Security only warns of a StatefulSet.
func (k *controlPlane) try(input, command string) (string, error) {
	args := strings.Fields(command)
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Env, cmd.Stdin = []string{"KUBECONFIG=" + k.config, "HOME=" + k.dir}, strings.NewReader(input)
	out, err := cmd.CombinedOutput()
	if err != nil || strings.Contains(strings.ToLower(string(out)), "warning") {
		return "", fmt.Errorf("%s: %v: %s", command, err, out) //nolint:errorlint // err may be nil
	}
	return string(out), nil
}

func (k *controlPlane) run(input, command string) string {
	k.t.Helper()
	out, err := k.try(input, command)
	k.check(err)
	return out
}

// install installs the chart under restricted Pod Security, and waits until all its pods have been admitted.
func (k *controlPlane) install(namespace, values string) {
	k.t.Helper()
	k.run("", "kubectl create namespace "+namespace)
	k.run("", "kubectl label namespace "+namespace+" pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/warn=restricted")
	k.run("", "kubectl create serviceaccount existing -n "+namespace)
	release := fmt.Sprintf("quorate %s -n %s --set image.repository=quorate %s", chart, namespace, values)
	k.run(k.run("", "helm template "+release), "kubectl apply --server-side --dry-run=server --validate=strict -f -")
	k.run("", "helm install "+release)
	k.await("the pods in "+namespace, func() error {
		if pods := k.run("", "kubectl get pods -o name -n "+namespace); strings.Count(pods, "pod/") != 5 {
			return fmt.Errorf("the pods are %q:\n%s", pods, k.run("", "kubectl get events -o custom-columns=:.message -n "+namespace))
		}
		return nil
	})
}

func TestKubernetes(t *testing.T) {
	if os.Getenv("QUORATE_KUBERNETES") == "" {
		t.Skip(`"make kubernetes" runs this`)
	}
	inSandbox(t, func(s *sandbox) {
		k := startControlPlane(s)
		k.run("", "kubectl create priorityclass important --value 1000")
		k.install("plain", "")
		k.install("platform", "-f testdata/platform.yaml")
		k.install("assigned", "--set fixedUserIDs=false")
		if _, err := k.try("", "helm upgrade quorate "+chart+" -n assigned --reuse-values --set podSecurityContext.runAsUser=0"); err == nil || !strings.Contains(err.Error(), "PodSecurity") {
			s.t.Errorf("Pod Security does not object to root: %v", err)
		}

		// All of the values can be added later, and the Secret stays.
		const secret = "kubectl get secret quorate -n plain -o jsonpath={.data}"
		before := k.run("", secret)
		k.run("", "helm upgrade quorate "+chart+" -n plain --reuse-values -f testdata/platform.yaml --set edge.tlsSecret=")
		if k.run("", secret) != before {
			s.t.Error("the upgrade has changed the Secret")
		}

		// The storage pods' account can read a machine's zone, and the edges' cannot.
		k.run(`{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "machine", "labels": {"topology.kubernetes.io/zone": "west-1a"}}}`, "kubectl create -f -")
		s.t.Setenv("KUBERNETES_SERVICE_HOST", "127.0.0.1")
		s.t.Setenv("KUBERNETES_SERVICE_PORT", "6443")
		s.check(os.Symlink(k.ca, filepath.Join(s.dir, "ca.crt")))
		for account, want := range map[string]string{"quorate-storage": "west-1a", "existing": "403 Forbidden"} {
			s.check(os.WriteFile(filepath.Join(s.dir, "token"), []byte(k.run("", "kubectl create token -n platform "+account)), 0o600))
			if zone, err := kubernetes.NodeZone(s.t.Context(), s.dir, "machine"); !strings.Contains(fmt.Sprint(zone, err), want) {
				s.t.Errorf("account %s gets %q, %v, want %s", account, zone, err, want)
			}
		}
	})
}
