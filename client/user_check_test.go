package client

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/wire"
)

func TestAnotherUsersTokenEndsTheClient(t *testing.T) {
	bubble(t, []string{"n1"}, func(t *testing.T, c *cluster) {
		c.void = true
		o, next := c.options("", "n1"), wire.UserID("tom")
		o.Key, o.TokenFunc = "", func(context.Context) (string, error) {
			user := next
			next = "eve"
			return SignToken(testApp, user, testKey, time.Now(), time.Minute)
		}
		tom := dial(t, o)
		defer shut(t, tom)
		c.network.Break("client", "n1:7400")
		time.Sleep(5 * time.Second)
		if wire.CodeOf(tom.Err()) != wire.CodeUnauthenticated || c.sessions("n1") != 0 {
			t.Errorf("got %v and %d sessions, want unauthenticated and none", tom.Err(), c.sessions("n1"))
		}
	})
}

func TestDialChecksTheUser(t *testing.T) {
	bubble(t, []string{"n1"}, func(t *testing.T, c *cluster) {
		tom := dial(t, c.options("tom", "n1"))
		shut(t, tom)
		for name, test := range map[string]struct {
			change func(*Options)
			want   wire.Code
		}{
			"an opaque token":         {func(o *Options) { o.Key, o.Token = "", "session of tom" }, wire.CodeUnauthenticated},
			"another user's identity": {func(o *Options) { o.Resume = tom.Identity() }, wire.CodeInvalid},
			"another app's identity":  {func(o *Options) { o.Resume = Identity{App: "other", User: "eve"} }, wire.CodeInvalid},
		} {
			o := c.options("eve", "n1")
			test.change(&o)
			eve, err := Dial(t.Context(), o)
			if err == nil {
				shut(t, eve)
			}
			if wire.CodeOf(err) != test.want {
				t.Errorf("%s: got %v, want %v", name, err, test.want)
			}
		}
		ownerless := c.options("tom", "n1")
		ownerless.Resume = Identity{Instance: tom.Identity().Instance}
		shut(t, dial(t, ownerless))
	})
}
