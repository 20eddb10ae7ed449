package chat

import (
	"context"
	"errors"
	"sync"

	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/node/internal/router/query"
	"github.com/quorate/quorate/node/session"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// Host is what the package needs of its node.
type Host interface {
	// Change proposes a command and waits. A refusal is in the result.
	Change(ctx context.Context, h kernel.Header, c kernel.Command) (kernel.Result, error)
	// Question has [Execute] answer at the leader of the root's shard.
	Question(ctx context.Context, app wire.AppID, user wire.UserID, root string, question []byte) ([]byte, error)
	// Query answers a request that one conversation answers.
	Query(ctx context.Context, asker protocol.Caller, root string, req *pb.Request) (*pb.Response, error)
	// Divide sorts conversations or users by their shards.
	Divide(app wire.AppID, roots []string) [][]string
	Follow(r tail.Request) (*tail.Subscription, error)
	// Go runs a task, whose context ends with the node.
	Go(task func(ctx context.Context))
	Settings(app wire.AppID) appsettings.ChatSettings
}

// Client is who asks, at a node.
type Client struct {
	Host Host
	protocol.Asker
}

// Handler runs one request. The table in node/internal/requests/operations says which one it is for, and
// who may call it.
type Handler func(Client, context.Context, *pb.Request) (*pb.Response, error)

// Run runs a handler, and names the request in its error.
func (c Client) Run(ctx context.Context, handler Handler, req *pb.Request) (*pb.Response, error) {
	resp, err := handler(c, ctx, req)
	if err != nil {
		return nil, named(req.ChatName(), err)
	}
	resp.Id = req.GetId()
	return resp, nil
}

// named gives an error the name of the request that it is for.
func named(op string, err error) error {
	e, ok := errors.AsType[*wire.Error](err)
	if !ok {
		return err
	}
	own := *e
	own.Op = op
	return &own
}

// header is that of a command which is harmless when it is repeated.
func (c Client) header() kernel.Header {
	return kernel.Header{App: c.App, Actor: c.User, Origin: c.Origin}
}

// change is [Host.Change], with a refusal as an error.
func (c Client) change(ctx context.Context, h kernel.Header, command kernel.Command) (kernel.Result, error) {
	result, err := c.Host.Change(ctx, h, command)
	if err == nil && result.Refusal != kernel.None {
		err = protocol.Refused("", result.Refusal, result.Text)
	}
	return result, err
}

// atOnce is how many shards one request asks at the same time.
const atOnce = 8

// together does work for each of some things, and returns their errors.
func together[T any](all []T, work func(i int, one T) error) []error {
	errs := make([]error, len(all))
	if len(all) == 1 {
		errs[0] = work(0, all[0])
		return errs
	}
	var running sync.WaitGroup
	places := make(chan struct{}, atOnce)
	for i, one := range all {
		places <- struct{}{}
		running.Go(func() {
			errs[i] = work(i, one)
			<-places
		})
	}
	running.Wait()
	return errs
}

// isRefusal tells whether asking again would change nothing.
func isRefusal(err error) bool {
	code := wire.CodeOf(err)
	return !code.Retryable() && code != wire.CodeInternal
}

// each does work for each of some ids, and returns for which it was refused.
func each[S ~string](ids []S, work func(i int, id S) error) (skipped []*pb.Skipped, _ error) {
	for i, err := range together(ids, work) {
		if err != nil && !isRefusal(err) {
			return nil, err
		} else if err != nil {
			skipped = append(skipped, &pb.Skipped{Subject: string(ids[i]), Error: session.EncodeError(err)})
		}
	}
	return skipped, nil
}

func (c Client) grouping() query.Grouping {
	return query.Grouping{Shards: c.Host, App: c.App, Size: perQuery, Parallel: atOnce}
}

func done(skipped []*pb.Skipped, err error) (*pb.Response, error) {
	return &pb.Response{Result: &pb.Response_Done{Done: &pb.Done{Skipped: skipped}}}, err
}

// limitOf bounds what a client asks for.
func limitOf(asked uint32, usual int) int {
	if asked == 0 {
		return usual
	}
	return int(min(asked, protocol.MaxIDs))
}
