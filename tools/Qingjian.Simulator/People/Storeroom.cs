namespace Qingjian.Simulator.People;

/// <summary>The equipment of the demo city: some of it lent, one piece in repair, and one calibration about to lapse. Models, prices and texts are
/// invented.</summary>
internal sealed class Storeroom(Func<string, CancellationToken, Task<Person>> signIn, TimeProvider clock)
{
    /// <param name="Pieces">How many each of the <see cref="Owners"/> has.</param>
    /// <param name="Parameters">Of an instrument that is calibrated; null for other equipment.</param>
    private sealed record Stock(string Kind, string Model, int Price, int[] Pieces, string? Parameters = null, string? Faults = null);

    private static readonly string[] Owners = ["市执法支队", "商州分局", "洛南分局", "山阳分局"];

    private static readonly Stock[] Stocks =
    [
        new(
            "B15",
            "演示 QT-400",
            26_800,
            [2, 1, 1, 0],
            "测量项目：氧、一氧化碳、硫化氢、可燃气体\n响应时间：不超过30秒\n连续工作：12小时",
            "开机后读数不归零：在洁净空气中长按校零键3秒\n提示流量不足：更换进气口的滤膜，检查软管有没有折住"
        ),
        new("B16", "演示 GL-10", 58_000, [1, 1, 0, 1], "量程：0.1～5000 ppm\n紫外灯：10.6 eV", "潮湿天读数偏高：装上除湿管，预热10分钟再测"),
        new("B14", "演示 FC-2", 19_500, [2, 1, 1, 1], "量程：0.01～100 mg/m³\n采样流量：2 L/min", "读数一直是零：取下进气口的防尘帽"),
        new("B19", "演示 SZ-6", 42_000, [1, 1, 1, 0], "测量项目：化学需氧量、氨氮、总磷\n消解时间：20分钟", "提示超量程：稀释水样后重测，记下稀释倍数"),
        new("B01", "演示皮卡", 158_000, [1, 1, 0, 1]),
        new("B03", "演示 ZD-5", 4_200, [5, 3, 2, 2]),
        new("B04", "演示 JL-8", 2_300, [5, 3, 3, 1]),
        new("B06", "演示 CJ-200", 1_600, [2, 2, 1, 1]),
        new("B09", "演示 WR-6", 96_000, [1, 0, 0, 0]),
        new("B22", "演示台式机", 4_800, [5, 3, 2, 3]),
        new("X06", "演示 WR-1", 12_800, [1, 1, 0, 0]),
    ];

    private static readonly (string Shelf, string Title, string Kind, string Industry, string Text)[] Library =
    [
        (
            "talk",
            "三分钟学会多参数气体检测仪",
            "B15",
            "46",
            "出发前扫标签，看检定是否有效，在室外洁净空气中开机校零。\n下井、进池之前先把探头放下去，读数稳定后再决定是否进入。"
        ),
        (
            "use",
            "用光离子化检测仪找到喷漆房的泄漏点",
            "B16",
            "21",
            "厂界有气味而排气筒达标。从下风向沿车间外墙走一圈，读数在喷漆房侧门处升高，查到收集管道脱开。"
        ),
        ("use", "无人机发现料场没有覆盖", "B09", "30", "围墙外看不到堆场。升空后先拍全景和厂名，再拍未覆盖的料堆，随后进厂核对并制作笔录。"),
        (
            "textbook",
            "砖瓦窑现场检测要点",
            "B14",
            "30",
            "先记下生产工况，再选测点。每个数值都写明仪器编号和测量时间；快检结果用于发现问题，需要定量时通知监测机构采样。"
        ),
    ];

    private DateOnly Today => DateOnly.FromDateTime(clock.GetUtcNow().ToOffset(TimeSpan.FromHours(8)).DateTime);

    public async Task<bool> Fill(CancellationToken ct)
    {
        var keeper = await signIn("zhidui", ct);
        var holders = (await keeper.Get("api/equipment/holders", ct)).EnumerateArray().ToDictionary(each => each.Text("name"), each => each.Text("id"));
        var known = await Listed(keeper, "api/equipment?q=SL-&size=200", "number", ct);
        var colleagues = (await keeper.Get("api/equipment/borrowers", ct)).EnumerateArray();
        var borrower = colleagues.First(each => each.Text("unit") == Owners[0]).Text("id");
        foreach (var stock in Stocks)
        foreach (var (at, owner) in Owners.SelectMany((name, place) => Enumerable.Repeat(holders[name], stock.Pieces[place])).Index())
            if ($"SL-{stock.Kind}-{at + 1:D2}" is var number && !known.Contains(number))
                await Use(keeper, await Register(keeper, stock, number, owner, at, ct), number, borrower, ct);
        if (known.Count == 0)
            foreach (var (at, owner) in Owners.Index())
                await keeper.Post($"api/equipment-gaps/organisations/{holders[owner]}", new { applies = true, offices = at == 0 ? 3 : 2 }, ct);
        var titles = await Listed(keeper, "api/equipment-library?size=200", "title", ct);
        foreach (var (shelf, title, kind, industry, text) in Library.Where(item => !titles.Contains(item.Title)))
        {
            var (kinds, industries, fileIds) = (new[] { kind }, new[] { industry }, Array.Empty<string>());
            await keeper.Post(
                "api/equipment-library",
                new
                {
                    shelf,
                    title,
                    text,
                    kinds,
                    industries,
                    fileIds,
                },
                ct
            );
        }
        return true;
    }

    private async Task<string> Register(Person keeper, Stock stock, string number, string organisationId, int at, CancellationToken ct)
    {
        var (kindCode, model, price, boughtOn, location) = (stock.Kind, stock.Model, stock.Price, Today.AddDays(-500 - (at * 40)), $"装备室{at % 3 + 1}号柜");
        var made = await keeper.Post(
            "api/equipment",
            new
            {
                kindCode,
                model,
                organisationId,
                number,
                location,
                boughtOn,
                price,
            },
            ct
        );
        var path = $"api/equipment/{made.Text("id")}";
        if (stock.Parameters is null)
            return path;
        var until = Today.AddDays(number == "SL-B14-01" ? 28 : 120 + (at * 30));
        var certificate = $"演计〔{until.Year - 1}〕{stock.Kind[1..]}{at + 1:D2}号";
        await keeper.Post(
            $"{path}/calibrate",
            new
            {
                version = 1,
                certificate,
                body = "演示市计量测试所",
                on = until.AddYears(-1).AddDays(1),
                until,
            },
            ct
        );
        var described = $"api/equipment-models/{(await keeper.Get(path, ct)).GetProperty("thing").Text("modelId")}";
        if (await Version(keeper, described, ct) == 1)
            await keeper.Post(
                $"{described}/describe",
                new
                {
                    version = 1,
                    maker = "演示仪器厂",
                    parameters = stock.Parameters,
                    troubleshooting = stock.Faults,
                },
                ct
            );
        return path;
    }

    private async Task Use(Person keeper, string path, string number, string borrowerId, CancellationToken ct)
    {
        if (number is "SL-B16-01" or "SL-B06-01" or "SL-X06-01")
            await keeper.Post(
                $"{path}/lend",
                new
                {
                    version = await Version(keeper, path, ct),
                    borrowerId,
                    until = Today.AddDays(2),
                    purpose = "涉气企业夜查",
                },
                ct
            );
        if (number == "SL-B09-01")
            await keeper.Post($"{path}/repair", new { version = 1, reason = "云台抖动，返厂检修" }, ct);
    }

    private static async Task<long> Version(Person keeper, string path, CancellationToken ct) => (await keeper.Get(path, ct)).GetProperty("version").GetInt64();

    private static async Task<HashSet<string>> Listed(Person keeper, string path, string field, CancellationToken ct) =>
        [.. (await keeper.Get(path, ct)).GetProperty("items").EnumerateArray().Select(row => row.Text(field))];
}
