using System.Net;

namespace Qingjian.Registry.People.SignIn;

/// <summary>Networks as one text with commas between them.</summary>
internal static class NetworkList
{
    private const int MaxNetworks = 100;

    /// <summary>Parses a typed list of networks with any of the usual separators between them.</summary>
    public static Outcome<string> Read(string? typed, string field)
    {
        var texts = UserInput
            .ToHalfWidth(typed ?? "")
            .Split([',', ';', '、', ' ', '\n', '\r', '\t'], StringSplitOptions.RemoveEmptyEntries)
            .Distinct()
            .ToList();
        if (texts.Count > MaxNetworks)
            return Refusal.OfField("networks", field, $"最多填写{MaxNetworks}个地址或网段，请将相邻的合成一个网段。");
        if (texts.Find(text => Networks.ParseNetwork(text) is null) is { } invalidText)
            return Refusal.OfField(
                "networks",
                field,
                $"“{invalidText[..Math.Min(invalidText.Length, 50)]}”无效。请填写地址（10.0.0.5）或网段（10.0.0.0/24），不能填写域名，也不能包括所有地址。"
            );
        return string.Join(',', texts);
    }

    public static bool ContainsAddress(string networks, string? address) =>
        IPAddress.TryParse(address, out var from) && Networks.Split(networks).Any(text => Networks.ParseNetwork(text)?.Contains(from) == true);
}
