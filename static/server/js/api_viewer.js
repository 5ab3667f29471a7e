/* Shows the schema of the API, and lets people try its requests. */
window.SwaggerUIBundle({
  url: 'openapi.json',
  dom_id: '#schema-viewer',
  deepLinking: true,
  filter: true,
  docExpansion: 'none',
  defaultModelsExpandDepth: -1,
  validatorUrl: null,
});
