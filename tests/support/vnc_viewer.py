"""A VNC viewer that does what noVNC does, on a `Stream`."""

import struct
import zlib

ENCODINGS = (6, 0, -223, -258, -239)


def key(code, is_down, keysym=0):
    return struct.pack(">BBHII", 255, 0, is_down, keysym, code)


def strokes(*codes):
    return b"".join(key(code, True) + key(code, False) for code in codes)


def pointer(buttons, x, y):
    return struct.pack(">BBHH", 5, buttons, x, y)


class Viewer:
    """`pixels` has four bytes for each pixel. `rows` counts the rows of the last update."""

    def __init__(self, stream):
        self.stream, self.size, self.pixels, self.rows, self.announced = stream, (0, 0), bytearray(), 0, set()
        self._received, self._zlib = b"", zlib.decompressobj()

    async def connect(self, encodings=ENCODINGS, shifts=(0, 8, 16)):
        await self.stream.write(await self._read(12))
        assert await self._read(2) == b"\x01\x01"
        await self.stream.write(b"\x01")
        assert await self._read(4) == bytes(4)
        await self.stream.write(b"\x01")
        width, height, name_length = struct.unpack(">HH16xI", await self._read(24))
        await self._read(name_length)
        self._resize(width, height)
        await self.stream.write(struct.pack(">4xBBBBHHHBBB3x", 32, 24, 0, 1, 255, 255, 255, *shifts))
        await self.stream.write(struct.pack(f">BxH{len(encodings)}i", 2, len(encodings), *encodings))
        await self.update(is_incremental=False)
        return self

    async def update(self, is_incremental=True):
        """Wait until the picture has changed."""
        await self.stream.write(struct.pack(">BB4xHH", 3, is_incremental, *self.size))
        self.rows = 0
        for _ in range(struct.unpack(">2xH", await self._read(4))[0]):
            _, top, width, height, encoding = struct.unpack(">HHHHi", await self._read(12))
            if encoding == -223:
                self._resize(width, height)
            elif encoding < 0:
                self.announced.add(encoding)
                if encoding == -239:
                    await self._read((4 * width + (width + 7) // 8) * height)
            else:
                self.pixels[4 * width * top : 4 * width * (top + height)] = await self._pixels(width * height, encoding)
                self.rows += height

    async def _pixels(self, count, encoding):
        if encoding == 0:
            return await self._read(4 * count)
        return self._zlib.decompress(await self._read(int.from_bytes(await self._read(4))))

    def _resize(self, width, height):
        self.size, self.pixels = (width, height), bytearray(4 * width * height)

    async def _read(self, length):
        while len(self._received) < length:
            if not (data := await self.stream.read()):
                raise EOFError
            self._received += data
        data, self._received = self._received[:length], self._received[length:]
        return data
