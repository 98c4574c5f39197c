using Qingjian.Simulator.Past;

namespace Qingjian.Simulator.People;

/// <summary>The party of an imported case applies for an administrative review.</summary>
internal sealed class LegalOffice(Func<string, CancellationToken, Task<Person>> signIn, DateOnly today)
{
    public async Task Work(CancellationToken ct)
    {
        var counsel = await signIn("fagui", ct);
        if (await counsel.SeesAny("api/remedies", ct))
            return;
        var review = new
        {
            body = "演示市人民政府",
            number = $"演政复〔{today.Year}〕1号",
            appliedOn = today,
            copyReceivedOn = today,
            claim = "认为罚款过重，请求变更。",
        };
        var file = (await counsel.Rows($"api/cases?q={OpenCases.Contested}", ct)).First(each => each.Text("state") != "closed");
        await counsel.Take($"api/cases/{file.Text("id")}", "begin-review", review, ct);
    }
}
