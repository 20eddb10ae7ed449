//go:build e2e

package e2e

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strings"
)

// The routes whose cost depends on what the request says, not only on its size.

const (
	overWork   = "400 work limit"
	overAnswer = "400 size limit"
	findRoute  = "GET /1.1/classes/{class}"
)

// slowRegex keeps all its states active on a text of a's. It is small enough to be run on several
// objects before the budget ends: a larger one is refused at once.
func slowRegex(column string, states int) string {
	return fmt.Sprintf(`{%q:{"$regex":"[a\\p{Han}]{%d}[bc]"}}`, column, states)
}

func where(text string) string { return "where=" + url.QueryEscape(text) }

// counted begins a query that asks for a count, unless it is a scan, which has none.
func counted(path string) string {
	if strings.Contains(path, "scan/") {
		return "?"
	}
	return "?count=1&"
}

// subqueries nests the most subqueries that a query may have, of all kinds.
func subqueries() string {
	query := `{"n":{"$gte":0}}`
	for i := range 10 {
		inner := fmt.Sprintf(`{"className":"Post","order":"-n","skip":1000,"limit":500,"where":%s}`, query)
		query = []string{
			`{"$or":[{"n":{"$gte":0}},{"author":{"$inQuery":` + inner + `}}]}`, `{"author":{"$notInQuery":` + inner + `}}`,
			`{"$or":[{"n":{"$gte":0}},{"n":{"$select":{"key":"n","query":` + inner + `}}}]}`, `{"$and":[{"title":{"$dontSelect":{"key":"title","query":` + inner + `}}}]}`,
		}[i%4]
	}
	return query
}

func batchOf(n int, item string) string { return `{"requests":[` + joined(n, item) + `]}` }

// ordinaryCases must be answered: the limits are not for them.
func (l *limitsRun) ordinaryCases() []limitCase {
	find := func(name, want, path string) limitCase {
		return limitCase{findRoute, name, want, l.sends(call{path: "/1.1/classes/" + path})}
	}
	post := `{"method":"POST","path":"/1.1/classes/Note","body":{"__internalId":"#","n":#,"text":"` + strings.Repeat("x", 400) + `"}}`
	return []limitCase{
		find("1000 rows with includes and files", `200 "url":"http://127.0.0.1/`, "Post?limit=1000&include=author,about.friends&keys=title,text,author,picture"),
		find("1000 rows with three levels", `200 "__type":"Object"`, "Post?limit=1000&include=author,about"),
		find("the last page", `200 "results":[{`, "Post?skip=9000&limit=1000"),
		find("order and count", `200 "count":10000`, "Post?order=-n&limit=20&count=1"),
		find("contains", `200 "post 9999"`, "Post?"+where(`{"title":{"$regex":"POST 9999","$options":"i"}}`)),
		find("subquery", `200 "results":[{`, "Post?"+where(`{"author":{"$inQuery":{"className":"_User","limit":500}}}`)),
		find("the largest page", `200 "results":[{`, "Text?limit=200"),
		{"GET /1.1/scan/classes/{class}", "a page", `200 "cursor":"`, l.sends(call{path: "/1.1/scan/classes/Post?limit=1000", master: true})},
		{"POST /1.1/batch/save", "500 objects", `200 "499":`, l.sends(call{method: http.MethodPost, path: "/1.1/batch/save", body: batchOf(500, post)})},
		{"DELETE /1.1/classes/{class}/{id}", "1000 ids", "200", l.builds(func() call {
			return call{method: http.MethodDelete, path: "/1.1/classes/Note/" + strings.Join(l.create("/1.1/classes/Note", 1000, `{}`), ",")}
		})},
	}
}

func (l *limitsRun) objectCases() []limitCase {
	var cases []limitCase
	for _, c := range [][3]string{
		{"cycles", overWork + "|" + overAnswer, "Person?include=friends.friends.friends.friends.friends"},
		{"cycles within the limit", "200", "Person?limit=30&include=friends.friends"},
		{"plain regex", overWork, "Text?" + where(`{"text":{"$regex":"(?i)a{20}[ab]{20}c"}}`)},
		{"too large a page", overAnswer, "Text?limit=1000"},
		{"included lists", overWork, "Lists?limit=1000&include=list"},
		{"dotted keys", overWork, "Lists?limit=1000&keys=list.a"},
		{"included classes", "200|" + overWork, "Strangers?include=all"},
		{"many columns", "200|" + overWork, "Wide?limit=1000&keys=-c0," + joined(5000, "-k#")},
		{"order by large values", "400", "Text?skip=9000&limit=1000&order=text"},
		{"order by lists", overWork, "Lists?order=list.a,list.b,list.c,list.d,list.e,list.f,list.g,list.h"},
		{"regex", overWork, "Text?count=1&" + where(slowRegex("text", 12))},
		{"backtracking regex", overWork, "Text?" + where(`{"text":{"$regex":"(?=(a+)+b)"}}`)},
		{"largest regex", overWork, "Text?" + where(slowRegex("text", 990))},
		{"dotted paths", overWork, "Lists?" + where(`{"$or":[`+joined(63, `{"list.a#.b":{"$gt":1}}`)+`]}`)},
		{"list against list", overWork, "Numbers?" + where(`{"list":{"$not":{"$all":[`+joined(100, "199#")+`]}}}`)},
		{"long $nin", "200|" + overWork, "Numbers?" + where(`{"list":{"$nin":[`+joined(1000, "-1#")+`]}}`)},
		{"many conditions", "200|" + overWork, "Post?count=1&" + where(`{"$or":[`+joined(63, `{"text":{"$regex":"x#$"}}`)+`]}`)},
		{"subqueries", overWork, "Post?" + where(subqueries())},
		{"selected lists", "400 select fewer", "Post?" + where(`{"n":{"$select":{"key":"list","query":{"className":"Lists","limit":1000}}}}`)},
		{"new indexes", "200|503|" + overWork, "Post?" + where("{"+joined(15, `"about.k#":1`)+"}")},
	} {
		cases = append(cases, limitCase{findRoute, c[0], c[1], l.sends(call{path: "/1.1/classes/" + c[2]})})
	}
	for _, path := range []string{"roles", "installations", "users", "classes/_User", "classes/_File", "scan/classes/_User", "scan/classes/{class}"} {
		column := map[bool]string{true: "metaData.text", false: "text"}[path == "classes/_File"]
		query := strings.Replace(path, "{class}", "Text", 1) + counted(path) + "limit=1000&" + where(slowRegex(column, 25))
		cases = append(cases, limitCase{"GET /1.1/" + path, "regex", overWork, l.sends(call{path: "/1.1/" + query, master: true})})
	}
	for path, columns := range map[string]string{
		"classes/{class}": ``, "roles": `"name":"NAME",`, "installations": `"deviceType":"android","installationId":"NAME",`,
		"users": `"username":"NAME","password":"a long secret",`, "classes/_User": `"username":"NAME","password":"a long secret",`,
	} {
		cases = append(cases, l.oneObjectCases("/1.1/"+path, columns)...)
	}
	role := func(users []string) func() func() string {
		return l.builds(func() call {
			body := fmt.Sprintf(`{"name":%q,"users":{"__op":"AddRelation","objects":%s}}`, l.unique("large"), pointers("_User", users))
			return call{method: http.MethodPost, path: "/1.1/roles", body: body, master: true}
		})
	}
	return append(cases,
		limitCase{"POST /1.1/roles", "1000 members", "201", role(l.users)},
		limitCase{"POST /1.1/roles", "the most members", overWork, role(strings.Split(joined(4000, "#"), ","))},
		limitCase{"GET /1.1/scan/relations/{class}/{id}/{key}", "the most members", "200", l.builds(func() call {
			members := `{"likes":{"__op":"AddRelation","objects":` + pointers("_User", strings.Split(joined(4000, "#"), ",")) + `}}`
			return call{path: "/1.1/scan/relations/Thing/" + l.create("/1.1/classes/Thing", 1, members)[0] + "/likes", master: true}
		})},
		limitCase{"GET /1.1/roles", "the roles of many users", "200|" + overWork, l.sends(call{
			path: "/1.1/roles", body: `{"where":{"$or":[` + joined(3, `{"users":{"$in":`+pointers("_User", l.users)+`}}`) + `]}}`,
		})},
	)
}

// oneObjectCases makes, reads, changes and removes an object of a class.
func (l *limitsRun) oneObjectCases(route, columns string) []limitCase {
	path := strings.Replace(route, "{class}", "Thing", 1)
	body := func(more string) string {
		return "{" + strings.ReplaceAll(columns, "NAME", l.unique("name")) + more + "}"
	}
	with := func(method, more, query, sent string) func() func() string {
		return l.builds(func() call {
			return call{method: method, path: path + "/" + l.create(path, 1, body(more))[0] + "?" + query, body: sent, master: true}
		})
	}
	nested := strings.Repeat(`{"__op":"Batch","ops":[`, 47) + `{"__op":"Add","objects":` + denseList(120<<10) + `}` + strings.Repeat(`]}`, 47)
	operations := func(n int) string {
		return `{"list":{"__op":"Batch","ops":[` + joined(n, `{"__op":"AddUnique","objects":[{}]}`) + `]}}`
	}
	made, changed, refused := "201", "200", "400 merge them"
	if strings.Contains(columns, "username") { // accounts take Batch only for relations
		made, changed, refused = "400 Batch", "400 Batch", "400 Batch"
	}
	return []limitCase{
		{"POST " + route, "nested operations", made, l.builds(func() call {
			return call{method: http.MethodPost, path: path + "?fetchWhenSave=true", body: body(`"list":` + nested), master: true}
		})},
		{"GET " + route + "/{id}", "cycles", overWork + "|" + overAnswer, with(http.MethodGet, `"friends":`+pointers("Person", l.people), "include=friends.friends.friends.friends.friends", "")},
		{"PUT " + route + "/{id}", "operations on a list", refused, with(http.MethodPut, `"list":`+denseList(120<<10), "fetchWhenSave=true", operations(1900))},
		{"PUT " + route + "/{id}", "operations within the limit", changed, with(http.MethodPut, `"list":`+denseList(120<<10), "", operations(7))},
		{"PUT " + route + "/{id}", "condition", "400", with(http.MethodPut, `"text":`+longText(), where(slowRegex("text", 100)), `{"n":1}`)},
		{"DELETE " + route + "/{id}", "condition", "400", with(http.MethodDelete, `"n":1`, where(subqueries()), "")},
	}
}

func (l *limitsRun) batchCases() []limitCase {
	const ranOut = "200 nothing was done"
	batch := func(name, want string, n int, item string) limitCase {
		return limitCase{"POST /1.1/batch", name, want, l.builds(func() call {
			return call{method: http.MethodPost, path: "/1.1/batch", body: batchOf(n, strings.ReplaceAll(item, "NAME", l.unique("b"))), master: true}
		})}
	}
	get := func(name, path string) limitCase {
		return batch(name, ranOut, 500, fmt.Sprintf(`{"method":"GET","path":%q}`, path))
	}
	list := l.create("/1.1/classes/Thing", 1, `{"list":`+denseList(120<<10)+`}`)[0]
	return []limitCase{
		get("largest pages", "/1.1/classes/Text?limit=120"),
		get("cycles", "/1.1/classes/Person?include=friends.friends.friends"),
		get("counts", "/1.1/classes/Post?limit=0&count=1&"+where(`{"n":{"$gt":1}}`)),
		get("expressions", "/1.1/classes/None?"+where(`{"a":{"$regex":"(?i)[B-𞥂B-𞥂B-𞥂]"}}`)),
		get("histories", "/1.2/rtm/conversations/"+l.conversation+"/messages?limit=1000"),
		get("exports", "/1.2/rtm/messages?limit=1000"),
		get("conversations", "/1.2/rtm/conversations?limit=100"),
		get("members", "/1.2/rtm/conversations/"+l.conversation+"/members"),
		get("unread counts", "/1.2/rtm/clients/"+limitsOwner+"/unread-count"),
		get("schemas", "/1.1/schemas"),
		get("documents", "/1.2/openapi.json"),
		batch("sign-ups", ranOut, 500, `{"method":"POST","path":"/1.1/users","body":{"username":"NAME-#","password":"a long secret"}}`),
		batch("logins", ranOut, 500, fmt.Sprintf(`{"method":"POST","path":"/1.1/login","body":{"username":"user1","password":%q}}`, limitsPassword)),
		batch("changes of a list", ranOut, 500, `{"method":"PUT","path":"/1.1/classes/Thing/`+list+`","body":{"list":{"__op":"Remove","objects":[1]}}}`),
		batch("removals", ranOut, 100, `{"method":"DELETE","path":"/1.1/classes/None/`+strings.Repeat("a,", 999)+`a"}`),
		batch("uploads", "200", 500, `{"method":"POST","path":"/1.1/files/NAME","body":{}}`),
		batch("new conversations", "200", 100, `{"method":"POST","path":"/1.2/rtm/conversations","body":{"m":`+jsonOf(strings.Split(joined(400, "#"), ","))+`}}`),
		batch("batches", "200 no batch itself", 500, `{"method":"POST","path":"/1.1/batch","body":{"requests":[{"method":"GET","path":"/1.1/date"}]}}`),
		{"POST /1.1/batch", "wrapped", ranOut, l.sends(call{
			method: http.MethodPost, path: "/1.1/batch", header: map[string]string{"Content-Type": "text/plain"},
			body: `{"_method":"POST",` + batchOf(500, `{"method":"GET","path":"/1.1/classes/Post?skip=9000&limit=1000"}`)[1:],
		})},
		{"POST /1.1/batch/save", "children and conditions", overWork, l.sends(call{method: http.MethodPost, path: "/1.1/batch/save", body: batchOf(500,
			`{"method":"PUT","path":"/1.1/classes/Thing/`+list+`?fetchWhenSave=true&`+where(`{"list.a":{"$ne":1}}`)+`","body":{"__internalId":"#","n":#}}`,
		)})},
	}
}

func (l *limitsRun) conversationCases() []limitCase {
	var cases []limitCase
	for _, path := range []string{"/1.2/rtm/conversations", "/1.2/rtm/all-conversations", "/1.1/classes/_Conversation", "/1.1/scan/classes/_Conversation"} {
		cases = append(cases, limitCase{"GET " + path, "regex", overWork, l.sends(call{path: path + counted(path) + where(slowRegex("attr.text", 100)), master: true})})
	}
	all := "/1.1/classes/_Conversation"
	return append(cases,
		limitCase{"GET " + all, "largest page", "200|" + overWork, l.sends(call{path: all + "?limit=1000&count=1"})},
		limitCase{"GET " + all, "last page", "200|" + overWork, l.sends(call{path: all + "?skip=250&limit=1000&order=attr.list"})},
		limitCase{"DELETE " + all + "/{id}", "the most ids", "404|400 only the first", l.sends(call{method: http.MethodDelete, path: all + "/" + strings.Repeat("a,", 30_000) + "a"})},
	)
}

// fileCases are about the URLs of files, which the OpenAPI document does not have.
func (l *limitsRun) fileCases() []limitCase {
	picture := image.NewGray(image.Rect(0, 0, 4096, 4096))
	for i := range picture.Pix {
		picture.Pix[i] = uint8(rand.N(2) * 255)
	}
	var encoded bytes.Buffer
	if err := (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&encoded, picture); err != nil {
		l.t.Fatal(err)
	}
	upload := call{method: http.MethodPost, path: "/1.1/files/noise.png", body: encoded.String(), header: map[string]string{"Content-Type": "image/png"}}
	file := func(name, want, query string) limitCase {
		return limitCase{"GET /files", name, want, l.builds(func() call {
			return call{path: sure(url.Parse(l.must(upload)["url"].(string))).Path + query}
		})}
	}
	l.fallback = map[string]string{"thumbnail": "200 \x89PNG"} // the original
	return []limitCase{
		{"POST /1.1/files/{name}", "a picture", "201", l.sends(upload)},
		file("download", "200 PNG", ""),
		file("image info", "200 4096", "?imageInfo"),
		file("thumbnail", "200 \xff\xd8\xff\xdb", "?imageView/1/w/1500/h/1500/q/100/format/jpg"),
		file("largest thumbnail", "200", "?imageView/1/w/4095/h/4095/q/100/format/png"), // too costly: the original is served
	}
}
