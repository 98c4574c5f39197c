namespace Qingjian.Simulator.People;

/// <summary>A firm that patrols for the bureau gets its account and reports what it has seen.</summary>
internal sealed class Contractor(Func<string, CancellationToken, Task<Person>> signIn, Uri pages, string password, TimeProvider clock)
{
    private const string Name = "演示青山环保管家有限公司",
        Account = "guanjia";

    public async Task Report(CancellationToken stop)
    {
        var keeper = await signIn("anquan", stop);
        if (!await keeper.SeesAny($"api/accounts?q={Account}", stop))
            await Admit(keeper, stop);
        var patrol = await signIn(Account, stop);
        if (await patrol.SeesAny("api/third-party-findings", stop))
            return;
        var finding = new
        {
            target = "演示山阳松涧钢铁有限公司",
            division = "611024",
            place = "厂区北侧的原料场",
            foundAt = clock.GetUtcNow().AddMinutes(-50),
            element = "air",
            content = "原料露天堆放，苫盖的防尘网破损。",
            fileIds = new[] { await patrol.Upload("sand.jpg", stop) },
        };
        await patrol.Post("api/third-party-findings", finding, stop);
    }

    private async Task Admit(Person keeper, CancellationToken stop)
    {
        var officer = await signIn("jianguan", stop);
        if (!await officer.SeesAny($"api/third-parties?q={Name}", stop))
            await officer.Post("api/third-parties", new { name = Name, services = "园区巡查" }, stop);
        var post = new
        {
            title = "巡查员",
            role = "thirdParty",
            organisation = Name,
            division = "611000",
            divisionName = "演示市",
        };
        var first = $"{password}-1";
        var account = new
        {
            userName = Account,
            password = first,
            name = "冯青",
            post,
        };
        await keeper.Post("api/accounts", account, stop);
        using var newcomer = Person.Of(pages, Account, first);
        await newcomer.Post("api/session/password", new { current = first, password }, stop);
    }
}
