'use strict';

/** Runs the simulator beside the page. The first message brings it; each other one names a function and its arguments. */
let simulator;

onmessage = async ({data}) => {
  try {
    if (data.wasm) {
      const loaded = await TeaVM.wasmGC.load(data.wasm, {installImports: imports => imports.dsim = {
        progress: (stage, nanos, endNanos) => postMessage({progress: {stage, nanos, endNanos}}),
      }});
      simulator = loaded.exports;
      Object.getOwnPropertyNames(simulator).filter(name => name.startsWith('provider')).forEach(name => simulator[name]());
      data.files.forEach(([path, content]) => simulator.addFile(path, content));
      postMessage({isReady: true});
      return;
    }
    const text = simulator[data.call](...data.values), end = text.indexOf('\n');
    const result = JSON.parse(end < 0 ? text : text.slice(0, end));
    if (end >= 0) {
      result.diagram = new Uint8Array(text.length - end - 1);
      for (let i = 0; i < result.diagram.length; i++) result.diagram[i] = text.charCodeAt(end + 1 + i);
    }
    postMessage({result}, result.diagram ? [result.diagram.buffer] : []);
  } catch (error) {
    postMessage({failure: String(error)});
  }
};
