package doctor

import (
	"fmt"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
)

// keyFindings warns about apps in which the credentials embedded in LeanCloud's SDKs are enough to sign in as any user.
func keyFindings(apps []cluster.App) (found []adminapi.Finding) {
	for i := range apps {
		app := &apps[i]
		s := appsettings.Parse(app.Settings)
		if s.Allow.Enabled && !s.Sign.Login {
			found = append(found, adminapi.Finding{
				Level: adminapi.FindingWarning, Check: "logins",
				Text:   fmt.Sprintf("app %s lets LeanMessage SDKs sign in as any user with its id alone", app.ID),
				Advice: `if its clients sign their logins, run "quorate app set leanmessage.sign.login=on" for that app`,
			})
		}
		if auth.KeyIsPublic(app.Settings) || !servesSDKs(&s) {
			continue
		}
		found = append(found, adminapi.Finding{
			Level: adminapi.FindingWarning, Check: "keys",
			Text: fmt.Sprintf("app %s serves LeanCloud's SDKs, which carry its key, and that key signs in as any user", app.ID),
			Advice: `sign your back end's tokens with a key from "quorate app key new --signing", then run "quorate app set ` +
				auth.SettingKeyPublic + `=on" for that app`,
		})
	}
	return found
}

// servesSDKs reports whether an app appears to serve LeanCloud's SDKs, which embed the app key. It looks for settings
// that only such clients need.
func servesSDKs(s *appsettings.Settings) bool {
	return s.Allow.Enabled || s.REST.Open || s.REST.Upstream != "" || s.Files.Domains != "" ||
		s.Users.Search || s.Users.Webhook != "" || s.Users.ThirdParty != appsettings.ThirdPartyOff
}
