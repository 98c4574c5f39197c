<script setup lang="ts">
import { defineAsyncComponent } from 'vue'

const Frame = defineAsyncComponent(() => import('@/frame/Frame.vue'))
</script>

<template>
  <RouterView v-if="$route.meta.bare" />
  <Frame v-else />
</template>
