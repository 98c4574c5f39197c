namespace Qingjian.Simulator.People;

/// <summary>A firm that patrols for the bureau gets its account and reports what it has seen. Nobody keeps its password.</summary>
internal sealed class Contractor(Func<string, CancellationToken, Task<Person>> signIn, Uri pages, TimeProvider clock)
{
    private const string Name = "演示青山环保管家有限公司",
        Account = "guanjia";

    public async Task Report(CancellationToken ct)
    {
        var keeper = await signIn("anquan", ct);
        if (await keeper.SeesAny($"api/accounts?q={Account}", ct))
            return;
        using var patrol = Person.Of(pages, Account, await Admit(keeper, ct));
        var finding = new
        {
            target = "演示山阳松涧钢铁有限公司",
            division = "611024",
            place = "厂区北侧的原料场",
            foundAt = clock.GetUtcNow().AddMinutes(-50),
            element = "air",
            content = "原料露天堆放，没有苫盖。",
            fileIds = new[] { await patrol.Upload("sand.jpg", ct) },
        };
        await patrol.Post("api/third-party-findings", finding, ct);
    }

    // Answers the password, which has to replace the one that the administrator gives.
    private async Task<string> Admit(Person keeper, CancellationToken ct)
    {
        var officer = await signIn("jianguan", ct);
        if (!await officer.SeesAny($"api/third-parties?q={Name}", ct))
            await officer.Post("api/third-parties", new { name = Name, services = "园区巡查" }, ct);
        var post = new
        {
            title = "巡查员",
            role = "thirdParty",
            organisation = Name,
            division = "611000",
            divisionName = "演示市",
        };
        var (given, password) = (NewPassword(), NewPassword());
        var account = new
        {
            userName = Account,
            password = given,
            name = "冯青",
            post,
        };
        await keeper.Post("api/accounts", account, ct);
        using var newcomer = Person.Of(pages, Account, given);
        await newcomer.Post("api/session/password", new { current = given, password }, ct);
        return password;
    }

    // In pairs, so that chance makes no run of digits that the rules for passwords refuse.
    private static string NewPassword() => $"Xc7-{BitConverter.ToString(System.Security.Cryptography.RandomNumberGenerator.GetBytes(8))}";
}
