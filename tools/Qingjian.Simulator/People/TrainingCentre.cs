using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>The training centre of the demo city: three courses, orders that wait, a session that is open, and one that went from its orders to certificates
/// and a make-up.</summary>
internal sealed class TrainingCentre(Func<string, CancellationToken, Task<Person>> signIn, TimeProvider clock)
{
    private const string Basics = "现场检查与取证";

    private static readonly string[] Pupils =
    [
        "zhifa2",
        "zhifa3",
        "shangzhou",
        "luonan",
        "shanyang",
        "anshen",
        "jiankong",
        "jianguan",
        "fujuzhang",
        "zhifa4",
        "juzhang",
    ];

    private static readonly (string Kind, string Stem, string Options, string Solution)[] Bank =
    [
        ("singleChoice", "现场检查时，执法人员至少应有几人？", "一人 两人 三人 四人", "B"),
        ("singleChoice", "开始检查前，应当先向当事人出示什么？", "工作证 介绍信 执法证件 身份证", "C"),
        ("singleChoice", "证据可能灭失或者以后难以取得时，经批准可以怎样处理？", "当场没收 先行登记保存 责令销毁 交第三人变卖", "B"),
        ("singleChoice", "当事人拒绝在笔录上签名，执法人员应当怎么办？", "代为签名 笔录作废 在笔录中注明 改日重做", "C"),
        ("multipleChoice", "现场照片应当注明哪些内容？", "拍摄时间 拍摄地点 拍摄人 相机价格", "ABC"),
        ("multipleChoice", "下列哪些属于行政处罚的证据种类？", "书证 电子数据 网络传言 现场笔录", "ABD"),
        ("judgement", "两名证人可以在同一份询问笔录里一起接受询问。", "", "错"),
        ("judgement", "执法人员与案件有直接利害关系的，应当回避。", "", "对"),
        (
            "caseAnalysis",
            "夜间检查时发现一根软管把废水引入雨水沟，企业人员正在拆除软管。请写出固定证据的步骤。",
            "",
            "亮证；连续摄录软管走向和拆除过程；规范采样；制作现场笔录和示意图；分别询问；必要时先行登记保存。"
        ),
    ];

    /// <summary>Does nothing in an installation that has its first course already.</summary>
    public Matter Term(CancellationToken ct) => new("TrainingCentre", 1, Teach(ct));

    private async IAsyncEnumerable<Pause> Teach([EnumeratorCancellation] CancellationToken ct)
    {
        var centre = await signIn("zhidui", ct);
        if ((await centre.Get($"api/courses?q={Uri.EscapeDataString(Basics)}", ct)).GetProperty("total").GetInt32() > 0)
            yield break;
        var people = new Dictionary<string, Person>();
        foreach (var name in Pupils.Append("zhifa1"))
            people[name] = await signIn(name, ct);
        yield return new(Minutes: 30);
        var now = clock.GetUtcNow();
        var basics = Id(
            await centre.Post(
                "api/courses",
                new
                {
                    title = Basics,
                    kind = "postTraining",
                    tier = "basic",
                    hours = 24,
                    validMonths = 60,
                    about = "亮证、记录、取证和询问：一次现场检查从进门到签字的全过程。",
                },
                ct
            )
        );
        var camera = Id(
            await centre.Post(
                "api/courses",
                new
                {
                    title = "热成像仪查找隐蔽排放",
                    kind = "device",
                    deviceKind = "B13",
                    tier = "middle",
                    hours = 8,
                    validMonths = 36,
                },
                ct
            )
        );
        var data = Id(
            await centre.Post(
                "api/courses",
                new
                {
                    title = "自动监测数据造假识别",
                    kind = "skill",
                    tier = "high",
                    hours = 16,
                    validMonths = 36,
                },
                ct
            )
        );
        foreach (var (kind, stem, options, solution) in Bank)
            await centre.Post(
                "api/exam-questions",
                new
                {
                    courseId = basics,
                    kind,
                    stem,
                    options = options.Split(' '),
                    solution,
                },
                ct
            );

        await Order("shangzhou", data, 6);
        await Order("luonan", data, 4);
        await Order("shanyang", data, 5);
        await Order("shanyang", camera, 3);
        var coming = await Plan(
            camera,
            new DateTimeOffset(now.UtcDateTime.Date.AddDays(14).AddHours(1), TimeSpan.Zero),
            [await Order("shangzhou", camera, 4), await Order("luonan", camera, 3)]
        );
        await Take(people["shangzhou"], coming, "enrol", ct);
        await Take(centre, coming, "enrol", ct);

        // Attendance is taken while a class lasts, so this one began at the last nine o'clock.
        var held = await Plan(
            basics,
            new DateTimeOffset(now.UtcDateTime.AddHours(-1).Date.AddHours(1), TimeSpan.Zero),
            [await Order("shangzhou", basics, 5), await Order("luonan", basics, 4)]
        );
        foreach (var name in Pupils)
            await Take(people[name], held, "enrol", ct);
        var presentIds = (await centre.Get($"{held}/roll", ct)).GetProperty("people").EnumerateArray().Select(each => each.GetProperty("personId").GetString());
        await centre.Post($"{held}/attend", new { version = await Version(centre, held, ct), presentIds }, ct);
        foreach (var (at, name) in Pupils.Take(7).Index())
            await people[name]
                .Post(
                    $"{held}/rate",
                    new
                    {
                        version = await Version(centre, held, ct),
                        content = 5 - at % 2,
                        trainer = 5,
                        use = 5 - at % 3,
                        remark = at == 1 ? "希望多安排现场演练。" : "",
                    },
                    ct
                );

        // A test for everybody before the session's own examination: together they give the questions enough attempts for their measures.
        var parts = Bank.GroupBy(q => q.Kind)
            .Select(same => new
            {
                kind = same.Key,
                count = same.Count(),
                points = same.Key == "caseAnalysis" ? 20 : 10,
            });
        var rule = new
        {
            courseId = basics,
            sessionId = (string?)null,
            title = $"{Basics}摸底测试",
            parts,
            passScore = 100,
            minutes = 30,
            opensAt = now,
            closesAt = now.AddDays(30),
        };
        await foreach (var pause in Examine(await centre.Add("api/exams", rule, ct), 0))
            yield return pause;
        yield return new(Minutes: 300);
        rule = rule with { sessionId = held.Split('/')[^1], title = $"{Basics}结业考试", passScore = 70, opensAt = clock.GetUtcNow() };
        var exam = await centre.Add("api/exams", rule, ct);
        await foreach (var pause in Examine(exam, 3))
            yield return pause;
        await centre.Post(
            $"{exam}/make-up",
            new
            {
                version = await Version(centre, exam, ct),
                opensAt = clock.GetUtcNow(),
                rule.closesAt,
            },
            ct
        );

        async Task<string> Order(string head, string courseId, int count) =>
            Id(
                await people[head]
                    .Post(
                        "api/training-orders",
                        new
                        {
                            courseId,
                            people = count,
                            manner = "inPerson",
                            wishedBy = DateOnly.FromDateTime(now.UtcDateTime).AddDays(20 + count),
                        },
                        ct
                    )
            );

        async Task<string> Plan(string courseId, DateTimeOffset startsAt, string[] orderIds)
        {
            var trainerId = Id(
                (await centre.Get("api/training-sessions/trainers", ct)).EnumerateArray().First(each => each.GetProperty("name").GetString() == "秦雪峰")
            );
            var plan = new
            {
                courseId,
                manner = "inPerson",
                place = "市执法实训基地",
                startsAt,
                endsAt = startsAt.AddHours(startsAt.AddHours(7) > now ? 8 : 32),
                seats = 20,
                trainerId,
                orderIds,
            };
            var session = $"api/training-sessions/{Id(await centre.Post("api/training-sessions", plan, ct))}";
            await Take(people["zhifa1"], session, "accept", ct);
            return session;
        }

        async IAsyncEnumerable<Pause> Examine(string path, int learnt)
        {
            List<string> sittings = [];
            foreach (var name in Pupils)
                sittings.Add($"api/sittings/{Id(await people[name].Post($"{path}/sit", new { }, ct))}");
            yield return new(Minutes: 22);
            foreach (var (rank, name) in Pupils.Index())
                await Sit(centre, people[name], sittings[rank], Pupils.Length - rank + learnt, ct);
            await centre.Post($"{path}/close", new { version = 1, reason = "学员都已交卷" }, ct);
        }
    }

    // The abler somebody is, the more questions he knows; each has one of them that he mistakes all the same.
    private static async Task Sit(Person centre, Person pupil, string sitting, int ability, CancellationToken ct)
    {
        foreach (var (place, question) in (await pupil.Get($"{sitting}/paper", ct)).GetProperty("questions").EnumerateArray().Index())
        {
            var at = Array.FindIndex(Bank, each => each.Stem == question.GetProperty("stem").GetString());
            var right = Bank[at].Solution switch
            {
                "对" => "A",
                "错" => "B",
                var letters => letters,
            };
            var knows = ability > at * 3 % 8 * 1.3 && at != ability % 8;
            var text =
                Bank[at].Kind == "caseAnalysis" ? "先亮证并摄录软管，再采样、做笔录。"
                : knows ? right
                : right == "A" ? "B"
                : "A";
            await pupil.Put($"{sitting}/answers/{place}", new { text, turn = 1 }, ct);
        }
        await pupil.Post($"{sitting}/hand-in", new { version = 1 }, ct);
        await centre.Post($"{sitting}/mark", new { version = 2, marks = new[] { new { place = Bank.Length - 1, points = 5 + ability } } }, ct);
    }

    private static async Task Take(Person who, string thing, string act, CancellationToken ct) =>
        await who.Post($"{thing}/{act}", new { version = await Version(who, thing, ct) }, ct);

    private static async Task<long> Version(Person who, string thing, CancellationToken ct) => (await who.Get(thing, ct)).GetProperty("version").GetInt64();

    private static string Id(JsonElement made) => made.GetProperty("id").GetString()!;
}
