using System.ComponentModel.DataAnnotations;
using System.Net;

namespace Qingjian.Registry.Cameras;

/// <summary>Where the program may look for cameras (section <c>Cameras</c>). Their addresses are typed by many people, enterprises among them: without this
/// list, they could make the program call any machine of the bureau.</summary>
public sealed class CameraOptions
{
    /// <summary>Addresses and networks of cameras and video platforms, separated by commas: 10.20.0.0/16,10.5.0.7. Empty: the program calls none.</summary>
    public string Networks { get; set; } = "";

    /// <summary>Seconds that a camera has to answer, or to hand over a picture.</summary>
    [Range(1, 30)]
    public int AnswerSeconds { get; set; } = 3;

    /// <summary>Seconds that a stream has to begin. A GB/T 28181 platform calls the camera only when it is asked.</summary>
    [Range(1, 60)]
    public int StreamSeconds { get; set; } = 15;

    /// <summary>The program that takes pictures out of streams, version 5 or later. It is optional.</summary>
    [Required]
    public string Ffmpeg { get; set; } = "ffmpeg";

    /// <summary>Hours of rolling recording. A day is judged after midnight, and can be marked on the next morning.</summary>
    [Range(2, 720)]
    public int BufferHours { get; set; } = 36;

    /// <summary>What the rolling recordings of all cameras may take together.</summary>
    [Range(1, 100_000)]
    public int BufferGigabytes { get; set; } = 100;

    /// <summary>What the clips that are kept automatically may take in 30 days.</summary>
    [Range(0, 100_000)]
    public int ClipGigabytes { get; set; } = 10;

    internal bool IsValid => Platform.Core.Http.Networks.Split(Networks).All(text => Platform.Core.Http.Networks.ParseNetwork(text) is not null);

    internal bool Allows(IPAddress address) => Platform.Core.Http.Networks.Allow(Networks, address);
}
