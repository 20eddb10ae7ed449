package node

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"github.com/quorate/quorate/node/internal/backups"
	"github.com/quorate/quorate/node/internal/edges"
	"github.com/quorate/quorate/node/internal/peer"
	"github.com/quorate/quorate/node/internal/propose"
	"github.com/quorate/quorate/node/internal/recovery"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/transport/mux"
	"github.com/quorate/quorate/wire"
)

// peerServer returns what answers other nodes. It exists before most parts do, so its handlers
// look them up when they are called.
func (n *Node) peerServer() *peer.Server {
	methods := n.peerCalls()
	maps.Copy(methods, n.peerStreams())
	maps.Copy(methods, n.edgeCalls())
	if n.cfg.isEdge() { // the other handlers need parts that an edge does not have
		served := []uint8{route.MethodStatus, route.MethodVitals, route.MethodConnections, route.MethodIsThere, route.MethodLimits, route.MethodEdgeLoad}
		maps.DeleteFunc(methods, func(method uint8, _ peer.Method) bool { return !slices.Contains(served, method) })
	}
	maps.Copy(methods, n.reportCalls())
	maps.Copy(methods, n.clockCalls())
	guard := edges.Guard{
		Table: n.table, Changed: func() <-chan struct{} { return n.tables.Changed() },
		ForbidsQuery: n.queryTable().ForbidsEdges, IsEdge: func(id wire.NodeID) bool { return n.mux != nil && n.mux.IsEdge(id) },
	}
	for number, m := range methods {
		if m.Stream != nil {
			methods[number] = peer.Method{Stream: guard.Watch(number, m.Stream)}
		}
	}
	return &peer.Server{
		Authorize: guard.Authorize,
		Self:      n.cfg.Node, Methods: methods, Refuse: n.peers.RefuseRemoved, NotServing: n.notServing, Tasks: &n.peerTasks, Timeout: propose.Timeout,
	}
}

// notServing returns why the node does not serve, or nil if it does.
func (n *Node) notServing() error {
	if err := n.wait.Err(n.cfg.Node); err != nil || n.serving.Load() {
		return err
	}
	return peer.ErrNotServing(n.cfg.Node)
}

func (n *Node) peerCalls() map[uint8]peer.Method {
	return map[uint8]peer.Method{
		route.MethodMeta: {WhileStarting: true, Handle: func(ctx context.Context, _ wire.NodeID, body []byte) ([]byte, error) {
			if meta := n.metaIfOpen.Load(); meta != nil {
				return meta.Receive(ctx, body)
			}
			return nil, cmp.Or(n.notServing(), peer.ErrNotServing(n.cfg.Node))
		}},
		route.MethodStore:   {WhileStarting: true, Handle: n.store.Serve},
		route.MethodPropose: {Inline: func(body []byte, reply func([]byte, error)) { n.router.ServePropose(body, reply) }},
		route.MethodReady:   {Inline: func(_ []byte, reply func([]byte, error)) { reply(json.Marshal(n.local.Leaderships())) }},
		route.MethodQuery: {Handle: func(ctx context.Context, _ wire.NodeID, body []byte) ([]byte, error) {
			return n.router.ServeQuery(ctx, body)
		}},
		route.MethodStatus: {Handle: func(ctx context.Context, from wire.NodeID, body []byte) ([]byte, error) {
			return n.local.Serve(ctx, from, body)
		}},
		route.MethodScrubs: {Handle: func(context.Context, wire.NodeID, []byte) ([]byte, error) {
			return json.Marshal(n.scrubServer.Progress())
		}},
		route.MethodSignal: {Handle: func(_ context.Context, _ wire.NodeID, body []byte) ([]byte, error) {
			return nil, n.transient.Serve(body)
		}},
		route.MethodLost: {Handle: func(ctx context.Context, from wire.NodeID, body []byte) ([]byte, error) {
			return nil, n.tracker.ServeLoss(ctx, from, body)
		}},
		route.MethodSpare: {Handle: func(ctx context.Context, from wire.NodeID, _ []byte) ([]byte, error) {
			return nil, recovery.CheckQuorumWithout(ctx, from, n.meta, n.planner.World)
		}},
		route.MethodSeal: {Handle: func(ctx context.Context, _ wire.NodeID, body []byte) ([]byte, error) {
			return n.sealer.Serve(ctx, body)
		}},
		route.MethodConnections: {Handle: func(ctx context.Context, _ wire.NodeID, body []byte) ([]byte, error) {
			return n.sessions.ServeConnections(ctx, body)
		}},
		route.MethodLimits: {Handle: func(_ context.Context, from wire.NodeID, body []byte) ([]byte, error) {
			return nil, n.limiter.Receive(from, body)
		}},
		route.MethodDiskChanged: {Inline: func(_ []byte, reply func([]byte, error)) {
			n.diskWatch.Wake()
			n.planner.Wake()
			reply(nil, nil)
		}},
		route.MethodChatUpdates: {Handle: func(_ context.Context, _ wire.NodeID, body []byte) ([]byte, error) {
			return nil, n.fanOut.ServeUpdates(body)
		}},
		route.MethodChatRecovery: {Handle: func(ctx context.Context, from wire.NodeID, body []byte) ([]byte, error) {
			return n.fanOut.ServeRecovery(ctx, from, body)
		}},
		route.MethodWorkingSet: {Handle: func(_ context.Context, _ wire.NodeID, body []byte) ([]byte, error) {
			return n.shards.ServeWorkingSet(body)
		}},
		route.MethodIsThere: {Handle: func(ctx context.Context, _ wire.NodeID, body []byte) ([]byte, error) {
			return n.sessions.ServeProbe(ctx, body)
		}},
	}
}

// edgeCalls are the RPCs that only edge nodes make.
func (n *Node) edgeCalls() map[uint8]peer.Method {
	serve := func(handle func(*edges.Service, context.Context, wire.NodeID, []byte) ([]byte, error)) peer.Method {
		return peer.Method{Handle: func(ctx context.Context, from wire.NodeID, body []byte) ([]byte, error) {
			return handle(&edges.Service{Meta: n.meta, CA: n.env.Certificates.CA(), Secrets: edges.Secrets{Bucket: n.cfg.Files.s3()}}, ctx, from, body)
		}}
	}
	return map[uint8]peer.Method{
		route.MethodEdgeHello: serve((*edges.Service).Hello),
		route.MethodEdgeTable: serve((*edges.Service).Table),
		route.MethodEdgeCerts: serve((*edges.Service).Certificates),
		route.MethodEdgeLoad: {Handle: func(_ context.Context, from wire.NodeID, body []byte) ([]byte, error) {
			return nil, n.edges.Receive(from, body)
		}},
		route.MethodTunnel: {Stream: func(_ context.Context, from wire.NodeID, body []byte, stream *mux.Stream) {
			n.tunneled.Serve(from, body, stream)
		}},
	}
}

func (n *Node) peerStreams() map[uint8]peer.Method {
	return map[uint8]peer.Method{
		route.MethodTail: {Stream: n.serveTail},
		route.MethodFile: {Stream: func(ctx context.Context, from wire.NodeID, body []byte, stream *mux.Stream) {
			n.files.Disks.Serve(ctx, from, body, stream)
		}},
		route.MethodCopy: n.longCall(func(ctx context.Context, body []byte, stream *mux.Stream) {
			backups.ServeShard(ctx, n.shards, body, stream)
		}),
		route.MethodErase: n.longCall(func(ctx context.Context, body []byte, stream *mux.Stream) {
			peer.ServeStream(ctx, body, stream, n.sweeper.Sweep)
		}),
		route.MethodPurge: n.longCall(func(ctx context.Context, body []byte, stream *mux.Stream) {
			peer.ServeStream(ctx, body, stream, n.purger.Purge)
		}),
		route.MethodDeleteApp: n.longCall(func(ctx context.Context, body []byte, stream *mux.Stream) {
			peer.ServeStream(ctx, body, stream, n.appDeletion.Serve)
		}),
		route.MethodCheck: n.longCall(func(ctx context.Context, body []byte, stream *mux.Stream) {
			peer.ServeStream(ctx, body, stream, n.scrubServer.Check)
		}),
		route.MethodVitals: n.longCall(func(ctx context.Context, body []byte, stream *mux.Stream) {
			peer.ServeStream(ctx, body, stream, n.vitalsProbe().Measure)
		}),
	}
}

// longCall declares an RPC on a stream. The node cancels it, and waits for it, before it closes its replicas.
func (n *Node) longCall(serve func(context.Context, []byte, *mux.Stream)) peer.Method {
	return peer.Method{Stream: func(ctx context.Context, _ wire.NodeID, body []byte, stream *mux.Stream) {
		defer context.AfterFunc(n.requests.Context(), func() { _ = stream.Close() })()
		done := make(chan struct{})
		if n.requests.Go(func(context.Context) {
			defer close(done)
			serve(ctx, body, stream)
		}) {
			<-done
		}
	}}
}

// serveTail feeds another node the logs that it follows in one shard.
func (n *Node) serveTail(ctx context.Context, from wire.NodeID, body []byte, stream *mux.Stream) {
	id, incarnation, err := tail.DecodeOpen(body)
	if err != nil {
		n.env.Logger.Warn("tail refused", "error", err)
		return
	}
	r := n.shards.Get(id)
	if r == nil {
		return
	}
	if err := r.Hub.Serve(ctx, from, incarnation, stream); err != nil && !errors.Is(err, tail.ErrNotLeading) {
		n.env.Logger.Debug("feed ended", "shard", id, "error", err)
	}
}
