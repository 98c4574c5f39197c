<script setup lang="ts">
import { ref } from 'vue'
import { directions } from '../link/directions'
import Icon from './Icon.vue'

/** 导航 to a place in CGCS2000. A page cannot see which map programs are installed, so the officer chooses. */
defineProps<{ longitude: number | null, latitude: number | null, name: string }>()
const isOpen = ref(false)
</script>

<template>
  <template v-if="longitude !== null && latitude !== null">
    <button type="button" class="button" @click="isOpen = true"><Icon name="way" />导航</button>
    <Teleport v-if="isOpen" to="body">
      <div class="shade" @click.self="isOpen = false">
        <div class="pad" role="dialog" aria-modal="true" aria-label="选择地图">
          <h3>去{{ name }}</h3>
          <a v-for="{ program, link } in directions({ longitude, latitude }, name)" :key="program" :href="link" class="button" rel="noreferrer"
            :target="link.startsWith('https') ? '_blank' : undefined">{{ program }}</a>
          <p class="hint">如点击后无反应，说明手机未安装该地图应用，请选择其他地图。</p>
          <button type="button" class="plain" @click="isOpen = false">关闭</button>
        </div>
      </div>
    </Teleport>
  </template>
</template>

<style scoped>
.shade { position: fixed; z-index: 25; top: 0; right: 0; bottom: 0; left: 0; display: flex; align-items: flex-end; background: rgb(0 0 0 / 45%); }
.pad { width: 100%; max-width: 640px; max-height: 100%; margin: 0 auto; overflow: auto; border-radius: 12px 12px 0 0; background: var(--surface); }
</style>
