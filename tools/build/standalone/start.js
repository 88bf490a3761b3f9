// Bootstraps the standalone page: decompresses the embedded styles and script and runs them, without network requests.
(function () {
  function showError(message) {
    document.getElementById('root').textContent = message;
  }
  function decompress(id) {
    var compressed = atob(document.getElementById(id).textContent);
    var bytes = new Uint8Array(compressed.length);
    for (var i = 0; i < compressed.length; i++) bytes[i] = compressed.charCodeAt(i);
    return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).text();
  }
  function appendToHead(tag, text) {
    var element = document.createElement(tag);
    element.dataset.unpacked = '';
    element.textContent = text;
    document.head.append(element);
  }
  // The browser is unsupported, and the page already shows a message about it.
  if (document.getElementById('root') === null) return;
  Promise.all([decompress('synod-styles'), decompress('synod-program')]).then(
    function (texts) {
      appendToHead('style', texts[0]);
      appendToHead('script', texts[1]);
    },
    function (error) {
      showError('The program in this page is damaged and cannot be unpacked: ' + error.message + '. A new copy of the file is needed.');
    },
  );
})();
