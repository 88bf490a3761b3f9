// Bootstraps the standalone page: decompresses the embedded styles and script and runs them, without network requests.
(function () {
  function say(words) {
    document.getElementById('root').textContent = words;
  }
  function unpack(id) {
    var packed = atob(document.getElementById(id).textContent);
    var bytes = new Uint8Array(packed.length);
    for (var i = 0; i < packed.length; i++) bytes[i] = packed.charCodeAt(i);
    return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).text();
  }
  function put(tag, text) {
    var element = document.createElement(tag);
    element.dataset.unpacked = '';
    element.textContent = text;
    document.head.append(element);
  }
  // The browser is unsupported, and the page already shows a message about it.
  if (document.getElementById('root') === null) return;
  Promise.all([unpack('synod-styles'), unpack('synod-program')]).then(
    function (texts) {
      put('style', texts[0]);
      put('script', texts[1]);
    },
    function (error) {
      say('The program in this page is damaged and cannot be unpacked: ' + error.message + '. A new copy of the file is needed.');
    },
  );
})();
