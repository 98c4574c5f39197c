namespace Qingjian.Registry.Contract;

/// <summary>Cameras of sources, for other modules.</summary>
public interface ICameras
{
    /// <summary>Asks for a picture of each camera that looks at an outlet, or at a treatment facility before it. Nothing waits for them: they are fetched
    /// within seconds and found at <c>/api/cameras/pictures/{objectId}</c>.</summary>
    /// <param name="objectId">Id of what happened.</param>
    /// <param name="outletId">Where.</param>
    /// <param name="ct">Cancels.</param>
    Task RequestPictures(string objectId, string outletId, CancellationToken ct);
}
