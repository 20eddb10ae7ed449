package doctor

import (
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/internal/router/peer"
	"github.com/quorate/quorate/wire"
)

// findIDURLs looks on this node for files that anyone can download who knows their id. It records the apps of those
// files in v. Its short timeout leaves time to measure the other fields of v.
func (p *Probe) findIDURLs(ctx context.Context, v *Vitals) {
	ctx, cancel := context.WithTimeout(ctx, peer.StatusTimeout/4)
	defer cancel()
	for i := range p.Apps {
		app := &p.Apps[i]
		if !appsettings.Parse(app.Settings).Files.IDURLs {
			continue
		}
		if found, err := p.HasLegacyFiles(ctx, app.ID); found {
			v.IDURLs = append(v.IDURLs, app.ID)
		} else if err != nil {
			v.IDURLsUnchecked = append(v.IDURLsUnchecked, app.ID)
		}
	}
}

// checkIDURLs warns once for each app in which a file can be downloaded by its id alone.
func (e *examination) checkIDURLs(apps []cluster.App) {
	const advice = `run "quorate app set files.id-urls=off" for that app; clients then get new URLs for these files, and copies of the old URLs, as in messages, stop working`
	var found, unchecked []wire.AppID
	for _, v := range e.vitals {
		if v != nil {
			found, unchecked = append(found, v.IDURLs...), append(unchecked, v.IDURLsUnchecked...)
		}
	}
	for i := range apps {
		text := fmt.Sprintf("in app %s, anyone who knows the id of a file that release 0.3.0 or earlier stored can download it, whatever its ACL says", apps[i].ID)
		switch {
		case !appsettings.Parse(apps[i].Settings).Files.IDURLs: // already turned off; the reporting node may have had stale settings
		case slices.Contains(found, apps[i].ID):
			e.warn("apps", "", text, advice)
		case slices.Contains(unchecked, apps[i].ID):
			e.warn("apps", "", text+"; the search for such files did not finish", advice)
		}
	}
}
