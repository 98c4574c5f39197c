using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Matters.Tracks;

/// <summary>One location reported by a phone.</summary>
/// <param name="At">When.</param>
/// <param name="Longitude">Degrees, as the phone gives them (WGS-84).</param>
/// <param name="Latitude">Degrees.</param>
/// <param name="Accuracy">Metres.</param>
/// <param name="Resumed">The first after the track was switched on, or the app came back to the screen.</param>
internal sealed record TrackPoint(DateTimeOffset At, double Longitude, double Latitude, double Accuracy, bool Resumed = false)
{
    public double MetresTo(double longitude, double latitude) => new Coordinates(Longitude, Latitude).MetresTo(new(longitude, latitude));
}

/// <summary>Points that a phone sent in one request. A person's location is sensitive, so the points are stored encrypted and are accessible only through their
/// task.</summary>
internal sealed class TrackStretch
{
    public required string PersonId { get; init; }

    /// <summary>Made by the phone, so that a stretch sent twice is kept once.</summary>
    public required string Id { get; init; }
    public required string TaskId { get; init; }
    public required string PersonName { get; init; }
    public DateTimeOffset FirstAt { get; init; }
    public DateTimeOffset LastAt { get; init; }

    /// <summary>Number of its points.</summary>
    public int Taken { get; init; }

    [Encrypted("执法人员的轨迹", ByBox = true)]
    public required string SealedPoints { get; init; }

    public static string EncryptPoints(IEnumerable<TrackPoint> points, SecretBox box) =>
        box.Seal(JsonSerializer.Serialize(points.Select(p => new[] { p.At.ToUnixTimeMilliseconds(), p.Longitude, p.Latitude, p.Accuracy, p.Resumed ? 1 : 0 })));

    public IEnumerable<TrackPoint> DecryptPoints(SecretBox box) =>
        JsonSerializer
            .Deserialize<double[][]>(box.Open(SealedPoints))!
            .Select(p => new TrackPoint(DateTimeOffset.FromUnixTimeMilliseconds((long)p[0]), p[1], p[2], p[3], p[4] > 0));
}
