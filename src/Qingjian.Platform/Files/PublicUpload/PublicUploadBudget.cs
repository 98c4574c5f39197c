using System.Net;
using System.Net.Sockets;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.PublicUpload;

/// <summary>Counts the bytes that anonymous users upload in a day, by address and in total. The counts are stored in the database, so all processes share
/// them.</summary>
internal sealed class PublicUploadBudget(MainDatabase database, IOptions<PublicUploadOptions> options, TimeProvider clock)
{
    private const string TotalKey = "all";

    /// <summary>Bytes reserved for an upload in progress.</summary>
    public sealed record Claim(string Day, string Network, long Bytes);

    private string Day => BeijingTime.DayOf(clock.GetUtcNow()).ToString("O", CultureInfo.InvariantCulture);

    public Task<long> CountToday(CancellationToken ct) => CountUsedBytes(Day, TotalKey, ct);

    /// <summary>Reserves bytes for an upload; null when the day's budget is insufficient.</summary>
    /// <param name="address">The sender's address.</param>
    /// <param name="bytes">Length of the upload; null if unknown, which claims the remaining budget.</param>
    /// <param name="max">The size limit of the route.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<Claim?> TryClaim(IPAddress? address, long? bytes, long max, CancellationToken ct)
    {
        var (day, addressLimit, dailyLimit) = (Day, (long)options.Value.AddressMegabytes << 20, (long)options.Value.DailyMegabytes << 20);
        var network = NetworkOf(address ?? IPAddress.None, day);
        var wanted = bytes
            ?? Math.Min(max, Math.Min(addressLimit - await CountUsedBytes(day, network, ct), dailyLimit - await CountUsedBytes(day, TotalKey, ct)));
        await database.Execute("DELETE FROM platform_stranger_budget WHERE day < @p0", ct, day);
        if (wanted <= 0 || !await Add(day, network, wanted, addressLimit))
            return null;
        if (await Add(day, TotalKey, wanted, dailyLimit))
            return new(day, network, wanted);
        await Subtract(day, network, wanted);
        return null;
    }

    /// <summary>Gives back what was claimed and not kept.</summary>
    public async Task Settle(Claim claim, long kept)
    {
        await Subtract(claim.Day, claim.Network, claim.Bytes - kept);
        await Subtract(claim.Day, TotalKey, claim.Bytes - kept);
    }

    // One subscriber has a whole /64. Two bytes of a digest tell senders apart for a day, and are too few to lead back to an informant.
    private static string NetworkOf(IPAddress address, string day)
    {
        address = address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
        var bytes = address.AddressFamily == AddressFamily.InterNetworkV6 ? address.GetAddressBytes()[..8] : address.GetAddressBytes();
        return Convert.ToHexStringLower(SHA256.HashData([.. bytes, .. Encoding.ASCII.GetBytes(day)]).AsSpan(0, 2));
    }

    private async Task<long> CountUsedBytes(string day, string network, CancellationToken ct) =>
        (await database.Rows("SELECT bytes FROM platform_stranger_budget WHERE day = @p0 AND network = @p1", row => row.GetInt64(0), ct, day, network)).Sum();

    // One statement, so that two processes never both get the last bytes.
    private async Task<bool> Add(string day, string network, long bytes, long max) =>
        bytes <= max
        && await database.Rows(
            """
            INSERT INTO platform_stranger_budget (day, network, bytes) VALUES (@p0, @p1, @p2) ON CONFLICT (day, network)
            DO UPDATE SET bytes = platform_stranger_budget.bytes + @p2 WHERE platform_stranger_budget.bytes + @p2 <= @p3 RETURNING bytes
            """,
            row => row.GetInt64(0),
            CancellationToken.None,
            day,
            network,
            bytes,
            max
        )
            is [_];

    private Task Subtract(string day, string network, long bytes) =>
        database.Execute(
            "UPDATE platform_stranger_budget SET bytes = bytes - @p2 WHERE day = @p0 AND network = @p1",
            CancellationToken.None,
            day,
            network,
            bytes
        );
}
