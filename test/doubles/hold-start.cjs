// Loaded before the app. Playwright can miss the first navigation of a window that it attaches to just then, and then waits
// for ever. So the app opens none until `releaseStart` is called.
const { app } = require('electron');

const whenReady = app.whenReady.bind(app);
const released = new Promise((resolve) => {
  globalThis.releaseStart = resolve;
});
app.whenReady = () => released.then(whenReady);
