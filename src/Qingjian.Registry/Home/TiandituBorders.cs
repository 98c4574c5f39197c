using NetTopologySuite.Geometries;
using NetTopologySuite.IO;
using Qingjian.Platform.Files.Shapes;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Home;

/// <summary>Asks the service 行政区划 V2.0 of 天地图 for borders, one division at a time, since it gives none for the children of a division.</summary>
internal sealed class TiandituBorders(IOptions<MapOptions> maps, IOptions<BorderServiceOptions> options)
{
    private const int MaxResponseBytes = 16 << 20;

    private string? Key =>
        maps
            .Value.Base.Find(map =>
                map.Key.Length > 0
                && (map.Address.Contains(".tianditu.", StringComparison.OrdinalIgnoreCase) || map.Name.StartsWith("天地图", StringComparison.Ordinal))
            )
            ?.Key;

    /// <summary>A shape for each division, without a geometry where the service has none.</summary>
    public async Task<Outcome<List<Shape>>> Fetch(IReadOnlyList<Division> wanted, CancellationToken ct)
    {
        if (Key is not { } key)
            return Refusal.Of("tianditu-no-key", "尚未设置天地图密钥。请系统管理员先在“系统设置”的“底图”中选用天地图，填入本单位的服务端密钥。");
        // The address holds the key, so it is not traced and never part of a message.
        var handler = new OutboundConnection(options.Value.Networks).Guard(new() { ActivityHeadersPropagator = null }, httpsOnly: true);
        using var http = new HttpClient(new TextAnswers(handler, MaxResponseBytes)) { Timeout = options.Value.Patience };
        List<Shape> shapes = [];
        try
        {
            foreach (var division in wanted)
            {
                var address = $"{options.Value.Address}?keyword=156{division.Code}&childLevel=0&extensions=true&tk={Uri.EscapeDataString(key)}";
                using var answer = await http.GetAsync(new Uri(address), ct);
                if (!Read((int)answer.StatusCode, await answer.Content.ReadAsByteArrayAsync(ct), division).Try(out var shape, out var why))
                    return why;
                shapes.Add(shape);
            }
        }
        catch (Exception fault) when (fault is HttpRequestException || (fault is OperationCanceledException && !ct.IsCancellationRequested))
        {
            return Refusal.Of(
                "tianditu-silent",
                fault.InnerException is RefusedAddressException refused
                    ? $"{refused.Message}。"
                    : "天地图未答复。请稍后再试；如服务器不能访问互联网，请改用边界文件。"
            );
        }
        return shapes;
    }

    private static Outcome<Shape> Read(int status, byte[] body, Division division)
    {
        var shape = new Shape(new Dictionary<string, string> { ["name"] = division.Name, ["gb"] = division.Code }, Geometry: null);
        try
        {
            using var json = JsonDocument.Parse(body);
            // Its gateway refuses with a code of its own, the service behind it with a status.
            if (json.RootElement.TryGetProperty("code", out var code) || status != 200)
                return ToRefusal(status, code.ToString());
            if (json.RootElement.GetProperty("status").ToString() is not ("200" or "404") and var other)
                return ToRefusal(int.TryParse(other, out var inner) ? inner : 0, "");
            return shape with { Geometry = ExtractBorder(json.RootElement, division) };
        }
        catch (Exception fault) when (fault is JsonException or InvalidOperationException or KeyNotFoundException or ParseException or ArgumentException)
        {
            return ToRefusal(status, "");
        }
    }

    private static Geometry? ExtractBorder(JsonElement answer, Division division)
    {
        if (
            answer.TryGetProperty("data", out var data)
            && data.ValueKind == JsonValueKind.Object
            && data.TryGetProperty("district", out var districts)
            && districts.ValueKind == JsonValueKind.Array
        )
            foreach (var district in districts.EnumerateArray().Where(one => one.GetProperty("gb").ToString() == $"156{division.Code}"))
                if (district.TryGetProperty("boundary", out var text) && text.GetString() is { Length: > 0 } wkt)
                    return wkt.AsSpan().TrimStart() is ['M' or 'P', ..]
                        ? new WKTReader { FixStructure = true }.Read(wkt)
                        : throw new ParseException("No polygon.");
        return null;
    }

    private static Refusal ToRefusal(int status, string code) =>
        (status, code) switch
        {
            (_, "301012" or "301013") => Refusal.Of(
                "tianditu-key-kind",
                "天地图提示密钥类型不正确。请在天地图控制台新建一个“服务端”应用，将其密钥填入“系统设置”的“底图”中。"
            ),
            (429, _) => Refusal.Of("tianditu-quota", "天地图的调用次数已经用完。请明天再试，或改用边界文件。"),
            (401 or 403 or 418, _) or (_, "301001") => Refusal.Of(
                "tianditu-key",
                "天地图拒绝了密钥。请系统管理员核对密钥；如设有白名单，须列入本服务器的出口地址。"
            ),
            _ => Refusal.Of("tianditu-unreadable", "天地图的答复中未识别到边界。请稍后再试，或改用边界文件。"),
        };
}
