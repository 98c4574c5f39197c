namespace Qingjian.Simulator.People;

/// <summary>The head of the bureau enables a seal with trial certificates, and an order to rectify waits for his approval to be stamped.</summary>
internal sealed class SealOffice(Func<string, CancellationToken, Task<Person>> signIn, DateOnly today)
{
    private static readonly string[] CannotPrint = ["no-libreoffice", "no-chinese-font", "seal-no-font"];

    public async Task Work(CancellationToken ct)
    {
        var (leader, officer) = (await signIn("juzhang", ct), await signIn("zhifa1", ct));
        // A server that cannot print has the keys, but no seal.
        if ((await leader.Get("api/signing-keys", ct)).GetArrayLength() > 0)
            return;
        var agency = (await leader.Get("api/official-seals/choices", ct))[0];
        var seal = new
        {
            name = "演示市生态环境局公章",
            keyId = await Key("演示用 OFD 密钥", "sm2"),
            pdfKeyId = await Key("演示用 PDF 密钥", "rsa"),
            keeperIds = Ids("陆文清"),
            approverIds = Ids("沈卫东", "罗文静"),
            draw = true,
        };
        try
        {
            await leader.Take(await leader.Add("api/official-seals", new { agencyId = agency.Text("id"), seal }, ct), "enable", new { }, ct);
        }
        catch (HttpRequestException fault) when (CannotPrint.Any(code => fault.Message.Contains(code, StringComparison.Ordinal)))
        {
            Console.WriteLine("The seal is not enabled, because the server lacks LibreOffice or a Chinese font.");
            return;
        }
        var file = (await officer.Rows("api/cases?q=柞水白露药业&state=investigating", ct)).First();
        await officer.Take(
            $"api/cases/{file.Text("id")}",
            "order-rectification",
            new { content = "密闭收集溶剂回收工段的废气。", due = today.AddDays(15) },
            ct
        );

        async Task<string> Key(string name, string algorithm)
        {
            var key = new
            {
                name,
                algorithm,
                trial = true,
            };
            return (await leader.Post("api/signing-keys/make", key, ct)).Text("id");
        }

        string[] Ids(params string[] names) =>
            [.. agency.GetProperty("people").EnumerateArray().Where(one => names.Contains(one.Text("name"))).Select(one => one.Text("id"))];
    }
}
