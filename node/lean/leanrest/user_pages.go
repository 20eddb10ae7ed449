package leanrest

import (
	"errors"
	"io"
	"net/http"
	"net/url"

	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/internal/leancloud/mailpage"
	"github.com/quorate/quorate/node/people"
	"github.com/quorate/quorate/wire"
)

// answerPage is the answer of a route that serves HTML.
const answerPage = "html"

// mailPageRoutes serve the pages that links in mails lead to. A GET changes nothing, because
// mail scanners open every link. The code is the only credential, so other sites cannot forge a POST.
func mailPageRoutes() []route {
	const who = "Anybody with the link from a mail."
	return []route{
		{method: get, path: people.VerifyPage, does: "Show the page that verifies an e-mail address", may: who, answer: answerPage, handle: mailPage(mailpage.Verify, nil)},
		{method: post, path: people.VerifyPage, does: "Verify an e-mail address from that page", may: who, answer: answerPage, handle: mailPage(mailpage.Verify, submitVerify)},
		{method: get, path: people.ResetPage, does: "Show the form for a new password", may: who, answer: answerPage, handle: mailPage(mailpage.Reset, nil)},
		{method: post, path: people.ResetPage, does: "Set a new password from that form", may: who, body: "password! repeated!", answer: answerPage, handle: mailPage(mailpage.Reset, submitReset)},
	}
}

// describePage corrects the OpenAPI operation of a page, which speaks no JSON.
func describePage(op map[string]any, r *route) {
	page := map[string]any{"description": "A page for the user.", "content": map[string]any{"text/html": map[string]any{"schema": typed("string")}}}
	op["responses"] = map[string]any{"200": page, "default": page}
	if r.body != "" {
		op["requestBody"] = map[string]any{"required": true, "content": map[string]any{"application/x-www-form-urlencoded": map[string]any{"schema": fields(r.body)}}}
	}
}

// submission handles the form of a page whose code is valid.
type submission func(q *request, code string) (mailpage.State, error)

func mailPage(kind mailpage.Kind, submit submission) func(*request) (any, error) {
	return func(q *request) (any, error) {
		return written(func(rw http.ResponseWriter) error {
			if _, batched := rw.(*kept); batched {
				return wrong(codeOther, "a batch cannot contain a page")
			}
			page, code := &mailpage.Page{Kind: kind}, q.http.PathValue("code")
			err := openLink(q, page, code)
			if err == nil && submit != nil {
				page.State, err = submit(q, code)
			}
			switch {
			case errors.Is(err, people.ErrCode), errors.Is(err, people.ErrNoUser):
				page.State = mailpage.Expired
			case err != nil:
				page.State = mailpage.Failed
			}
			page.Write(rw)
			return nil
		}), nil
	}
}

// openLink finds the app and the address of a link, and what a reset would remove.
func openLink(q *request, page *mailpage.Page, code string) error {
	app, known, err := q.host.App(q.ctx(), wire.AppID(q.http.PathValue("app")))
	if err != nil {
		return err
	}
	if !known {
		return people.ErrCode
	}
	q.app, q.settings = app, appsettings.Parse(app.Settings)
	page.Chinese = q.settings.Users.Chinese()
	purpose := people.ToVerify
	if page.Kind == mailpage.Reset {
		purpose = people.ToResetPassword
	}
	if page.Email, err = q.door.people.MailedTo(q.ctx(), strangerOf(q), code, purpose); err != nil {
		return err
	}
	page.AppName = q.settings.Users.Mail.AppName(app.Name)
	if page.Kind == mailpage.Reset {
		page.Unlinks, err = q.door.people.ResetUnlinks(q.ctx(), strangerOf(q), page.Email)
	}
	return err
}

func submitVerify(q *request, code string) (mailpage.State, error) {
	v := strangerOf(q)
	v.Hooks = accountHooksOf(requestBy(q, people.Class, v.By))
	return mailpage.Done, q.door.people.VerifyCode(q.ctx(), v, code)
}

func submitReset(q *request, code string) (mailpage.State, error) {
	const maxForm = 16 << 10
	body, err := io.ReadAll(http.MaxBytesReader(nil, q.http.Body, maxForm))
	form, malformed := url.ParseQuery(string(body))
	if err != nil || malformed != nil || form.Get("password") == "" {
		return mailpage.BadPassword, nil //nolint:nilerr // the page says it
	}
	if form.Get("password") != form.Get("repeated") {
		return mailpage.Mismatch, nil
	}
	err = q.door.people.ResetPassword(q.ctx(), strangerOf(q), "", code, form.Get("password"))
	if errors.Is(err, people.ErrInvalid) {
		return mailpage.BadPassword, nil
	}
	return mailpage.Done, err
}
