package doctor

import (
	"fmt"
	"strings"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
)

// openFindings lists the settings that leave each app open to abuse. These settings are defaults, so the findings are
// at most warnings, and never problems. A setting that many apps need gets the level "ok".
func openFindings(apps []cluster.App) (found []adminapi.Finding) {
	for i := range apps {
		app := &apps[i]
		add := func(level, text, advice string) {
			found = append(found, adminapi.Finding{Level: level, Check: "apps", Text: fmt.Sprintf("in app %s, %s", app.ID, text), Advice: advice})
		}
		var open []string
		for _, change := range appsettings.Harden(app.Settings) {
			if change.Open != "" {
				open = append(open, fmt.Sprintf("%s (%s)", change.Open, change.Setting))
			}
		}
		if open != nil {
			add(adminapi.FindingWarning, "users can "+strings.Join(open, "; "), `run "quorate app harden" for that app; --dry-run shows what it changes`)
		}
		s := appsettings.Parse(app.Settings)
		if s.REST.Open {
			add(adminapi.FindingWarning, "the app key reads and changes conversations over REST", `if no client needs that, run "quorate app set leanmessage.rest.open=off"`)
		}
		if !s.Abuse.AppWritesProfiles {
			add(adminapi.FindingOK, "users choose their own name and avatar", `to reserve profiles for the back end, run "quorate app set profile.writers=app"`)
		}
	}
	return found
}
