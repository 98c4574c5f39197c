using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Host.Settings;

internal static class SettingCalls
{
    /// <summary>Saves a form on the version that is there now.</summary>
    public static async Task<HttpResponseMessage> Set(this HttpClient admin, string form, object values)
    {
        var body = JsonSerializer.SerializeToNode(values)!;
        var state = (await admin.Read($"/api/settings/{form.Split('/')[0]}")).GetProperty(form == "backup/key" ? "keyState" : "state");
        body["version"] = JsonValue.Create(state.GetProperty("version").GetInt64());
        return await admin.PutAsJsonAsync($"/api/settings/{form}", body);
    }

    /// <summary>All that the settings and the audit log show to somebody who reads the database.</summary>
    public static Task<string> InDatabase(this HostFixture host) =>
        host.InScope(async scope =>
        {
            var db = scope.GetRequiredService<PlatformDb>();
            var settings = await db.Set<SettingRow>().Select(row => row.Plain + row.SealedSecrets).ToListAsync();
            return string.Join('\n', settings.Concat(await db.Audit.Select(row => row.Title).ToListAsync()));
        });

    public static Task<OpeningPart> ServerStep(this HostFixture host) =>
        host.InScope(async scope => (await scope.GetServices<IOpeningSource>().OfType<Qingjian.Host.Settings.ServerOpening>().Single().Read(default)).Single());
}
