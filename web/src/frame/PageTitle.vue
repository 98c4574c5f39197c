<script setup lang="ts">
import { useRoute } from 'vue-router'

/** The heading of a page: the same name as in the menu and the tab. */
const route = useRoute()
</script>

<template>
  <h1>{{ route.meta.title }} <slot /></h1>
</template>
