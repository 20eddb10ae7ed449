package main

import "cmp"

// sampleLanguage selects one set of the sample chats. Its value is the suffix of their ids.
type sampleLanguage string

const (
	sampleEnglish sampleLanguage = ""
	sampleChinese sampleLanguage = "-zh"
)

// id returns the id of a shared chat, or the name of a property, in this language's set.
func (l sampleLanguage) id(english string) string { return english + string(l) }

// text translates a text of the samples. One that is already in Chinese stays as it is.
func (l sampleLanguage) text(english string) string {
	if l == sampleEnglish {
		return english
	}
	return cmp.Or(chineseSamples()[english], english)
}

func chineseSamples() map[string]string {
	return map[string]string{
		"Tea party": "茶会",
		"Tea is at six on Friday. We have green, oolong and black.": "周五六点喝茶。有绿茶、乌龙茶和红茶。",
		"Assistant, how long does each of those steep?":             "助手，这几种茶各要泡多久？",
		sampleBrewing:                             "每杯大约放 **2 克茶叶**：\n\n| 茶 | 水温 | 时间 |\n|---|---|---|\n| 绿茶 | 80 °C | 2 分钟 |\n| 乌龙茶 | 90 °C | 3 分钟 |\n| 红茶 | 100 °C | 4 分钟 |\n\n先温壶，再看看里面有没有*睡鼠*。",
		"Splendid! Who is bringing what?":         "好极了！大家都带些什么？",
		"Jam tarts, if the Queen can spare them.": "果酱馅饼，只要王后舍得。",
		"Peaches. Don't ask where I got them 🍑":   "桃子。别问是哪儿来的 🍑",
		"Then I'll see to the bread and butter.":  "那面包和黄油就交给我了。",
		"See you at six, then!":                   "那就六点见！",
		"The table is ready in the garden.":       "花园里的桌子已经摆好了。",
		"Which tea shall we pour first?":          "先泡哪种茶？",
		"Dragon Well 龙井":                          "龙井",
		"Earl Grey":                               "伯爵茶",
		sampleGreeting:                            "你来啦！跟大家打个招呼吧。",

		"Wonderland Post": "仙境邮报",
		"The Queen's tarts have been found. The trial is off.":             "王后的馅饼找到了，审判取消。",
		"This is an official account: only the app's back end posts here.": "这是一个官方账号：只有应用的后端能在这里发消息。",

		"Croquet final": "槌球决赛",
		"We are live from the Queen's croquet ground!":       "这里是王后槌球场的现场直播！",
		"My hedgehog has just walked off.":                   "我的刺猬刚刚自己走开了。",
		"加油！Send Alice a like ❤️":                            "加油！给爱丽丝点个赞 ❤️",
		"The Queen is up next. Everybody duck!":              "轮到王后了，大家快低头！",
		"My flamingo keeps turning round to look at me.":     "我的火烈鸟老是回头看我。",
		"May I use my own staff as a mallet?":                "我能用金箍棒当球槌吗？",
		"The hoops have got up and moved again.":             "球门又站起来换地方了。",
		"Through! That makes it three all.":                  "进了！三比三平。",
		"What a shot! 👏":                                     "好球！👏",
		"A grin has appeared above the pitch. Play goes on.": "球场上空出现了一个笑脸，比赛继续。",

		"Wonderland": "仙境",
		"This is a community. Choose one of its topics above.":               "这是一个社区。请在上方选择一个话题。",
		"Riddles is mine. Answers are optional.":                             "「谜语」归我管，有没有答案都行。",
		"And in Travel I am looking for company on the way west.":            "我在「旅行」里找人结伴西行。",
		"Each topic has its own unread count, so follow only what you like.": "每个话题都有自己的未读数，只看你喜欢的就好。",
		"Riddles":                             "谜语",
		"Why is a raven like a writing-desk?": "乌鸦为什么像写字台？",
		"I give up. What's the answer?":       "我猜不出来。答案是什么？",
		"I haven't the slightest idea.":       "我也一点儿都不知道。",
		"Travel":                              "旅行",
		"Heading west on Monday. There is room for one more on my cloud.": "周一往西走，筋斗云上还能再坐一位。",

		"Welcome! You are in our tea party group now.":           "欢迎！你已经在我们的茶会群里了。",
		"If the Hatter asks you a riddle, just say you give up.": "要是帽匠让你猜谜语，就说猜不出来。",

		assistantHello:   "你好！我是一个示例机器人，回答都是预先写好的。",
		assistantWelcome: "欢迎入席！输入 **@** 提到我，我就会回答。",
		assistantUnknown: "我只会回答几个问题。",
		assistantTopics:  "可以问我**故障转移**、**机器人**、**通话**、**开发应用**或者**茶**。",
		assistantNote:    "\n\n*这个回答是预先写好的，不是模型生成的。*",
		answerFailover: "每个会话都是一份 **Raft 日志**，在三个节点上各有一个副本。两个节点把消息写入磁盘后，它才算发送成功。主节点宕机时：\n\n" +
			"1. 另外两个节点选出新的主节点。\n2. 客户端重新连接并重试，不会产生重复消息。\n3. 节点恢复后补齐错过的内容。\n\n试试看：在集群面板里**终止**一个节点，我正在回答时也可以。",
		answerBots:  "我是一个普通用户，由 Go 客户端的 `StartBot` 运行。我这样发送流式消息：\n\n" + streamExample + "要接入真正的模型，请看 `docs/guides/bots.md`。",
		answerCalls: "Quorate 负责呼叫和保存通话记录：再开一个标签页试试。声音和视频需要 **LiveKit** 服务器，配置方法见 `docs/guides/calls.md`。",
		answerApps:  "这个聊天界面是 React 组件库里的一个组件：\n\n" + chatExample + "`docs/tutorial.md` 用它搭建了一个完整的应用。",
	}
}
