/** A phone may kill the browser while its camera is open. The page that opened the camera is stored, so that the officer returns to it. */
const storageKey = 'field.camera'

export const leavingForCamera = (path: string) => localStorage.setItem(storageKey, path)
export const backFromCamera = () => localStorage.removeItem(storageKey)

/** The path of the page that opened the camera and never received its picture. */
export const lostToCamera = localStorage.getItem(storageKey)
backFromCamera()
