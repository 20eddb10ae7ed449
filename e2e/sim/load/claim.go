package load

import (
	"context"

	"github.com/quorate/quorate/e2e/sim/history"
)

// settle retries the saves whose outcome is unknown. The cluster must be healthy.
func (k *objectClient) settle(ctx context.Context) {
	k.fullTimeouts = true
	pending := k.retries
	k.retries = nil
	for _, d := range pending {
		k.save(ctx, d)
	}
}

// claimAll reads and deletes all objects, and then creates one with each name to verify that the names were released.
func (k *objectClient) claimAll(ctx context.Context) {
	for _, class := range classes() {
		if !k.usable(ctx, class) {
			continue
		}
		k.request(ctx, history.OpFind, history.Objects{Class: class})
		for _, o := range k.objects.of(class) {
			k.request(ctx, history.OpDelete, history.Objects{Class: class, ID: o.ID})
		}
		for _, name := range names() {
			k.save(ctx, k.create(class, name))
		}
		k.request(ctx, history.OpFind, history.Objects{Class: class})
	}
}
