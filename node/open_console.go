package node

import (
	"github.com/quorate/quorate/node/internal/admin"
	"github.com/quorate/quorate/web/console"
)

// consoleRoutes returns the routes for the static files of the web console. An edge node does not serve the console.
func (n *Node) consoleRoutes() (routes []admin.Route) {
	if n.cfg.isEdge() {
		return nil
	}
	for pattern, handle := range console.Handlers() {
		routes = append(routes, admin.Route{Pattern: pattern, Access: admin.Anyone, Handle: handle})
	}
	return routes
}
