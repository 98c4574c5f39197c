namespace Qingjian.Simulator.People;

/// <summary>The experts of the demo city, its training bases with some bookings, and officers who have played scenes. All are invented.</summary>
internal sealed class TalentPool(Func<string, CancellationToken, Task<Person>> signIn, TimeProvider clock)
{
    /// <summary>Those without a unit are the bureau's own.</summary>
    private static readonly (string Name, string Unit, string JobTitle, string Roles, string Fields, string Grade)[] Experts =
    [
        ("秦雪峰", "", "一级主办", "adviser trainer", "investigation water", "teacher"),
        ("何俊杰", "", "高级工程师", "adviser trainer", "monitoring air", "leader"),
        ("许思远", "", "公职律师", "lawyer trainer", "law", "leader"),
        ("施春梅", "", "工程师", "adviser", "water permits", "backbone"),
        ("陶雨桐", "", "二级主办", "adviser", "investigation waste", "backbone"),
        ("曹建国", "", "分局负责人", "adviser", "noise air", "backbone"),
        ("林知远", "演示理工大学环境学院", "教授", "adviser trainer", "water soil damage", ""),
        ("苏曼", "演示省环境科学研究院", "研究员", "adviser", "waste soil", ""),
        ("高致和", "演示明理律师事务所", "律师", "lawyer", "law damage", ""),
    ];

    private static readonly (string Kind, string Name, string Address, int Seats, string About)[] Bases =
    [
        ("general", "演示市执法实训中心", "商州区环城路1号", 40, "模拟场景、装备操作、询问和笔录"),
        ("monitoring", "演示市自动监控实训基地", "市监控中心二楼", 16, "烟气和废水自动监测设备的比对、标定和查假"),
        ("plant", "演示丹江污水处理厂实训基地", "商州区东郊", 20, "沿工艺查一遍污水处理厂，规范采样"),
        ("plant", "演示同济水泥实训基地", "山阳县工业园", 12, "窑尾脱硝、除尘和无组织排放"),
    ];

    private static readonly (string Account, int Base, int Later, string Part, int People)[] Bookings =
    [
        ("zhidui", 0, 0, "wholeDay", 12),
        ("shangzhou", 2, 0, "wholeDay", 8),
        ("luonan", 1, 2, "morning", 16),
        ("shanyang", 3, 3, "wholeDay", 9),
        ("zhidui", 1, 5, "afternoon", 6),
        ("luonan", 0, 6, "wholeDay", 25),
    ];

    /// <summary>With the middle of each fault that they find.</summary>
    private static readonly (string Account, string Scene, (double X, double Y)[] Faults)[] Runs =
    [
        ("zhifa2", "sewage", [(0.27, 0.9), (0.89, 0.69), (0.77, 0.54)]),
        ("zhifa3", "sewage", [(0.27, 0.9)]),
        ("zhifa4", "sewage", [(0.27, 0.9), (0.77, 0.54)]),
        ("shangzhou", "sewage", [(0.27, 0.9), (0.89, 0.69)]),
        ("zhifa2", "cement", [(0.15, 0.83), (0.62, 0.82)]),
        ("luonan", "cement", [(0.15, 0.83)]),
    ];

    private DateOnly Today => DateOnly.FromDateTime(clock.GetUtcNow().ToOffset(TimeSpan.FromHours(8)).DateTime);

    public async Task Fill(CancellationToken ct)
    {
        var centre = await signIn("zhidui", ct);
        if ((await centre.Get("api/experts", ct)).GetProperty("total").GetInt32() == 0)
            await Ask(centre, await Enrol(centre, ct), ct);
        if ((await centre.Get("api/training-bases", ct)).GetArrayLength() > 0)
            return;
        await Book(centre, ct);
        foreach (var (account, scene, faults) in Runs)
            await Play(account, scene, faults, ct);
    }

    private static async Task<Dictionary<string, string>> Enrol(Person centre, CancellationToken ct)
    {
        Dictionary<string, string> ids = [];
        var colleagues = (await centre.Get("api/experts/candidates", ct)).EnumerateArray().ToLookup(each => each.Text("name"), each => each.Text("id"));
        foreach (var (name, unit, jobTitle, roles, fields, grade) in Experts)
        {
            var facts = new
            {
                roles = roles.Split(' '),
                fields = fields.Split(' '),
                name,
                unit,
                jobTitle,
                grade,
            };
            ids[name] = (await centre.Post("api/experts", new { personId = colleagues[name].FirstOrDefault(), facts }, ct)).Text("id");
        }
        return ids;
    }

    // Before a visit two experts are asked, and one has answered.
    private async Task Ask(Person centre, Dictionary<string, string> experts, CancellationToken ct)
    {
        var enterpriseId = (await centre.Get("api/sources?q=垃圾焚烧", ct)).GetProperty("items")[0].Text("id");
        var visit = new
        {
            enterpriseId,
            element = "air",
            matter = "核查炉温数据和飞灰去向",
        };
        var matterId = (await centre.Post("api/tasks", visit, ct)).Text("id");
        await Invite("苏曼", "飞灰螯合后暂存超过半年，现场应当核对哪些记录？");
        var invitation = await Invite("何俊杰", "炉温的5分钟均值连续两天几乎不变，现场应当先查什么？");
        var engineer = await signIn("jiankong", ct);
        await engineer.Post($"{invitation}/accept", new { version = 1, impartial = true }, ct);
        await engineer.Post(
            $"{invitation}/opine",
            new { version = 2, opinion = "先对照中控系统各测点的原始曲线，再查热电偶的更换记录和上传前有没有限幅。" },
            ct
        );

        async Task<string> Invite(string name, string question)
        {
            var wish = new
            {
                matterId,
                expertId = experts[name],
                question,
                until = Today.AddDays(7),
            };
            return $"api/expert-invitations/{(await centre.Post("api/expert-invitations", wish, ct)).Text("id")}";
        }
    }

    private async Task Book(Person centre, CancellationToken ct)
    {
        List<string> ids = [];
        foreach (var (kind, name, address, seats, about) in Bases)
        {
            var site = new
            {
                kind,
                name,
                address,
                seats,
                about,
            };
            ids.Add((await centre.Post("api/training-bases", site, ct)).Text("id"));
        }
        foreach (var (account, at, later, part, people) in Bookings)
        {
            var head = await signIn(account, ct);
            var booking = new
            {
                baseId = ids[at],
                day = Today.AddDays(later),
                part,
                people,
                purpose = Bases[at].About,
            };
            await head.Post("api/base-bookings", booking, ct);
        }
    }

    // They guess their answers.
    private async Task Play(string account, string sceneId, (double X, double Y)[] faults, CancellationToken ct)
    {
        var officer = await signIn(account, ct);
        var bookingId = (await officer.Get("api/scenes", ct)).GetProperty("places").EnumerateArray().Select(each => each.Text("bookingId")).FirstOrDefault();
        var run = $"api/scene-runs/{(await officer.Post("api/scene-runs", new { sceneId, bookingId }, ct)).Text("id")}";
        var shown = await officer.Get($"{run}/play", ct);
        foreach (var (x, y) in faults)
        {
            var click = new
            {
                version = Version(),
                picture = $"{sceneId}.svg",
                x,
                y,
            };
            shown = await officer.Post($"{run}/point", click, ct);
        }
        foreach (var spot in shown.GetProperty("spots").EnumerateArray())
        {
            var answer = new
            {
                version = Version(),
                place = spot.GetProperty("place").GetInt32(),
                option = 0,
            };
            shown = await officer.Post($"{run}/answer", answer, ct);
        }
        await officer.Post($"{run}/finish", new { version = Version() }, ct);

        long Version() => shown.GetProperty("version").GetInt64();
    }
}
