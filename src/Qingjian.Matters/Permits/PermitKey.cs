namespace Qingjian.Matters.Permits;

/// <summary>Makes one short key of several texts. As the id of a row, it keeps two writers from adding the same row twice.</summary>
internal static class PermitKey
{
    public static string Of(params IEnumerable<string> parts) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', parts))), 0, 12);
}
